package io.fizeau.bench.engine;

import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Measures the rows of one scenario in one round: in time slices where possible, and otherwise one fork at a time. It
 * remembers the rows that cannot be sliced. Used by one thread.
 */
final class ScenarioRunner implements AutoCloseable {
    /**
     * The minimum estimate of the memory that one fork and its child processes need. The estimate grows if a larger fork is
     * observed.
     */
    private static final long MIN_FORK_MEMORY_BYTES = 600L << 20;

    /** The factor by which the memory usage of a fork may grow after its warm-up. */
    private static final double MEMORY_GROWTH_FACTOR = 1.5;

    /** Two forks start together if this many would fit, because their servers do not exist yet. */
    private static final int OVERLAP_MEMORY_FACTOR = 4;

    private final Schedule schedule;
    private final RunWriter writer;
    private final Map<String, ? extends ForkLauncher> launchers;
    private final LongSupplier availableBytes;
    private final ProgressListener progress;
    private final BooleanSupplier isStopped;
    private final SpareGroups spareGroups;
    private final UnslicedForks unslicedForks;
    private final Map<PlannedRow, String> unsliceableReasons = new HashMap<>();
    private final Set<PlannedRow> confirmedRows = new HashSet<>(); // their control has agreed with the slices
    private final Map<PlannedRow, Long> residentBytesByRow = new HashMap<>();
    private long forkMemoryBytes = MIN_FORK_MEMORY_BYTES;
    private Duration controlTime = Duration.ZERO;

    /** The receiver of outcomes, in the order of the forks' indexes. */
    interface ForkOutcomeConsumer {
        void accept(PlannedRow row, ForkOutcome outcome);
    }

    /**
     * Creates the runner.
     *
     * @param launchers the fork launchers by variant name; the caller keeps ownership.
     * @param availableBytes returns the memory that new processes can use.
     * @param isStopped returns whether the run must end now.
     */
    ScenarioRunner(
            final Schedule schedule,
            final RunWriter writer,
            final Map<String, ? extends ForkLauncher> launchers,
            final LongSupplier availableBytes,
            final ProgressListener progress,
            final BooleanSupplier isStopped) {
        this.schedule = schedule;
        this.writer = writer;
        this.launchers = launchers;
        this.availableBytes = availableBytes;
        this.progress = progress;
        this.isStopped = isStopped;
        this.spareGroups = new SpareGroups(writer);
        this.unslicedForks = new UnslicedForks(writer, isStopped);
        unsliceableReasons.putAll(schedule.unslicedReasons());
    }

    /** Announces the rows that a round needs, because rows of several scenarios may share a fork. */
    void beginRound(final int round, final Predicate<PlannedRow> isNeeded) {
        unslicedForks.beginRound(schedule.executionOrder(round).stream()
                .flatMap(List::stream)
                .filter(isNeeded)
                .toList());
    }

    /**
     * Runs one fork of each row, or fewer if the run is stopped.
     *
     * @param firstIndex the first fork's position in execution order.
     */
    void run(final List<PlannedRow> rows, final int firstIndex, final int round, final ForkOutcomeConsumer consumer) {
        final List<PlannedRow> slicedRows = new ArrayList<>(rows);
        slicedRows.removeIf(row -> !schedule.slicedRows().contains(row) || unsliceableReasons.containsKey(row));
        final List<PlannedRow> unslicedRows = new ArrayList<>(rows);
        unslicedRows.removeAll(slicedRows);
        final Set<PlannedRow> distortionSuspects = new HashSet<>();
        final SliceControl control = new SliceControl();
        int index = firstIndex + useSpareGroup(slicedRows, firstIndex, consumer);
        boolean isLowOnMemory = false;
        while (slicedRows.size() > 1 && !isStopped.getAsBoolean()) {
            final Map<PlannedRow, ForkOutcome> lone =
                    fitsTwoForks(slicedRows) ? runControl(slicedRows, index, round, round == 0) : new HashMap<>();
            // The control has shown how much memory the forks need.
            if (!fitsTwoForks(slicedRows) && lone.values().stream().allMatch(ForkOutcome::isSound)) {
                isLowOnMemory = true;
                break;
            }

            progress.onForksStart(slicedRows);
            final int suspensionCount = JobControl.awaitRunning();
            final List<GroupMember> forks = runGroup(slicedRows, index, round, suspensionCount);
            final boolean wasSuspended = suspensionCount != JobControl.suspensionCount();
            if (wasSuspended) {
                progress.onMessage("The run was suspended: repeating the forks that were running.");
            } else if (forks.size() < slicedRows.size() && !isLowOnMemory && !isStopped.getAsBoolean()) {
                progress.onMessage("Low memory: only " + forks.size() + " of " + slicedRows.size()
                        + " forks run together, so the confidence intervals are wider.");
                isLowOnMemory = true;
            }
            final Map<PlannedRow, ForkOutcome> usable =
                    usableOutcomes(slicedRows, forks, wasSuspended, distortionSuspects, control);
            // Unchanged code ends after this round, and needs only a rough score. If it goes on, the next round has the
            // control.
            if (round > 0
                    || usable.isEmpty()
                    || !ranUnchangedCode(lone)
                    || !ranUnchangedCode(usable)
                    || SliceControl.differGrossly(usable, lone)) {
                if (!lone.isEmpty() && !usable.isEmpty()) {
                    final List<PlannedRow> skippedRows = new ArrayList<>(slicedRows);
                    skippedRows.removeAll(lone.keySet());
                    lone.putAll(runControl(skippedRows, index + slicedRows.size(), round, false));
                }
                applyControl(control, lone, usable, slicedRows, index);
            }
            final Map<PlannedRow, ForkOutcome> kept = keep(usable, slicedRows, forks.size(), index);
            kept.forEach(consumer::accept);
            slicedRows.removeAll(kept.keySet());
            index += kept.size();
            slicedRows.stream().filter(unsliceableReasons::containsKey).forEach(unslicedRows::add);
            slicedRows.removeAll(unslicedRows);
        }
        unslicedRows.addAll(0, slicedRows);
        for (final PlannedRow row : unslicedRows) {
            if (!isStopped.getAsBoolean()) {
                final Optional<ForkOutcome> failure = control.unexplainedFailure(row);
                final String reason = isLowOnMemory ? "too little memory for the whole group" : "";
                consumer.accept(row, failure.isPresent() ? failure.get() : runUnsliced(row, index, round, reason));
                index++;
            }
        }
    }

    /**
     * Returns the outcomes of a group that count. If the run was suspended or slices
     * distorted a fork, the group is repeated, so that its forks remain paired. A fork that failed for any other reason counts.
     */
    private Map<PlannedRow, ForkOutcome> usableOutcomes(
            final List<PlannedRow> rows,
            final List<GroupMember> forks,
            final boolean wasSuspended,
            final Set<PlannedRow> distortionSuspects,
            final SliceControl control) {
        final Map<PlannedRow, ForkOutcome> distorted = new LinkedHashMap<>();
        final List<ForkOutcome> outcomes =
                forks.stream().map(GroupMember::outcome).toList();
        final boolean[] isFailure = new boolean[forks.size()];
        for (int i = 0; i < forks.size(); i++) {
            final ForkOutcome outcome = outcomes.get(i);
            final boolean isDueToSlicing = outcome.notes().containsKey(Notes.UNSLICED)
                    || outcome.notes().containsKey(Notes.SLICE_DISTORTION);
            isFailure[i] = outcome.hasViolation()
                    || (!outcome.isOk()
                            && !isDueToSlicing
                            && (!wasSuspended || forks.get(i).hasExitedByItself()));
            if (isDueToSlicing && !isFailure[i] && !wasSuspended && !isStopped.getAsBoolean()) {
                distorted.put(rows.get(i), outcome);
            }
        }
        onDistortions(distorted, distortionSuspects, control);
        final boolean mustRepeat = wasSuspended || !distorted.isEmpty();
        final Map<PlannedRow, ForkOutcome> usable = new LinkedHashMap<>();
        for (int i = 0; i < forks.size(); i++) {
            if (!mustRepeat || isFailure[i]) {
                usable.put(rows.get(i), outcomes.get(i));
            }
        }
        return usable;
    }

    /** Numbers the forks of a group that count, and deletes the files of the others. */
    private Map<PlannedRow, ForkOutcome> keep(
            final Map<PlannedRow, ForkOutcome> usable,
            final List<PlannedRow> rows,
            final int groupSize,
            final int firstIndex) {
        final Map<Note, String> notes = groupSize > 1
                ? Map.of(Notes.SLICE_GROUP, Integer.toString(firstIndex))
                : Map.of(Notes.UNSLICED, "too little memory for two forks");
        final Map<PlannedRow, ForkOutcome> kept = new LinkedHashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            final ForkOutcome outcome = usable.get(rows.get(i));
            if (outcome == null) {
                writer.discardFork(firstIndex + i);
            } else {
                writer.renumberFork(firstIndex + i, firstIndex + kept.size());
                kept.put(rows.get(i), outcome.withNotes(notes));
            }
        }
        return kept;
    }

    /**
     * Runs a lone fork of each row that still needs its control, and keeps none of its files.
     *
     * @param mayEndEarly whether one fork with unchanged code suffices. It shows the time and the memory that all of them need.
     */
    private Map<PlannedRow, ForkOutcome> runControl(
            final List<PlannedRow> rows, final int index, final int round, final boolean mayEndEarly) {
        final Map<PlannedRow, ForkOutcome> lone = new LinkedHashMap<>();
        for (final PlannedRow row : rows) {
            if (needsControl(row) && !isStopped.getAsBoolean()) {
                progress.onControlStart(row);
                final ForkOutcome outcome = launcher(row).run(row, index, round);

                writer.discardFork(index);
                lone.put(row, outcome);
                final long bytes = Long.parseLong(outcome.notes().getOrDefault(Notes.RESIDENT_BYTES, "0"));
                residentBytesByRow.put(row, bytes);
                if (mayEndEarly && outcome.ranUnchangedCode()) {
                    rows.forEach(other -> residentBytesByRow.putIfAbsent(other, bytes));
                    break;
                }
            }
        }
        controlTime = controlTime.plus(ForkOutcome.wallClockTime(lone.values()));
        return lone;
    }

    /** Removes the outcomes that lone forks contradict. A failed lone fork and a violation always count. */
    private void applyControl(
            final SliceControl control,
            final Map<PlannedRow, ForkOutcome> lone,
            final Map<PlannedRow, ForkOutcome> usable,
            final List<PlannedRow> rows,
            final int firstIndex) {
        final Map<PlannedRow, ForkOutcome> sliced = new LinkedHashMap<>(usable);
        sliced.entrySet()
                .removeIf(fork ->
                        !lone.containsKey(fork.getKey()) || fork.getValue().hasViolation());
        if (!sliced.isEmpty() && !isStopped.getAsBoolean()) {
            final SliceControl.Conclusion conclusion = control.add(sliced, lone);
            if (conclusion.mustRepeat()) {
                setAside(usable, conclusion, rows, firstIndex);
                usable.entrySet()
                        .removeIf(fork -> sliced.containsKey(fork.getKey())
                                || fork.getValue().isSound());
            } else {
                sliced.keySet().stream()
                        .filter(row -> !conclusion.failures().containsKey(row))
                        .forEach(confirmedRows::add);
            }
            final boolean hasFailed = !sliced.values().stream().allMatch(ForkOutcome::isOk);
            if (!conclusion.distortion().isEmpty()
                    && (hasFailed || !lengthenSlices(rows.get(0), conclusion.distortion(), control))) {
                progress.onMessage("Measuring " + rows.get(0).scenarioLabel() + " without time slices: "
                        + conclusion.distortion());
                rows.forEach(row -> unsliceableReasons.put(row, conclusion.distortion()));
            }
            addFailures(conclusion.failures(), usable);
        }
        addFailures(lone, usable);
    }

    private void setAside(
            final Map<PlannedRow, ForkOutcome> forks,
            final SliceControl.Conclusion conclusion,
            final List<PlannedRow> rows,
            final int firstIndex) {
        controlTime = controlTime.plus(ForkOutcome.wallClockTime(forks.values()));
        if (conclusion.distortion().isEmpty()
                && forks.size() == rows.size()
                && forks.values().stream().allMatch(ForkOutcome::isSound)) {
            spareGroups.add(forks, firstIndex);
        }
    }

    /** Changes a row's scenario to longer slices, if there are any. What the short ones have shown says nothing about them. */
    private boolean lengthenSlices(final PlannedRow row, final String reason, final SliceControl control) {
        final boolean isLengthened = launcher(row).lengthenSlices(row);
        if (isLengthened) {
            progress.onMessage(
                    "Measuring " + row.scenarioLabel() + " in blocks instead of short time slices: " + reason);
            spareGroups.discard(row);
            confirmedRows.removeIf(other -> other.scenarioLabel().equals(row.scenarioLabel()));
            control.restart();
        }
        return isLengthened;
    }

    /** Removes the rows for which a spare group could be recorded, and returns their number. */
    private int useSpareGroup(final List<PlannedRow> rows, final int firstIndex, final ForkOutcomeConsumer consumer) {
        final Map<PlannedRow, ForkOutcome> forks =
                rows.stream().anyMatch(this::needsControl) ? Map.of() : spareGroups.take(Set.copyOf(rows), firstIndex);
        if (!forks.isEmpty()) {
            controlTime = controlTime.minus(ForkOutcome.wallClockTime(forks.values()));
            keep(forks, List.copyOf(forks.keySet()), forks.size(), firstIndex).forEach(consumer::accept);
            rows.clear();
        }
        return forks.size();
    }

    private static boolean ranUnchangedCode(final Map<PlannedRow, ForkOutcome> forks) {
        return forks.values().stream().allMatch(ForkOutcome::ranUnchangedCode);
    }

    private boolean needsControl(final PlannedRow row) {
        return schedule.controlledRows().contains(row) && !confirmedRows.contains(row);
    }

    private static void addFailures(
            final Map<PlannedRow, ForkOutcome> forks, final Map<PlannedRow, ForkOutcome> usable) {
        forks.forEach((row, outcome) -> {
            if (!outcome.isSound()) {
                usable.merge(row, outcome, (kept, failure) -> kept.hasViolation() ? kept : failure);
            }
        });
    }

    private boolean fitsTwoForks(final List<PlannedRow> rows) {
        return availableBytes.getAsLong()
                >= Math.max(2 * forkMemoryBytes, knownMemoryBytes(rows.get(0)) + knownMemoryBytes(rows.get(1)));
    }

    private long knownMemoryBytes(final PlannedRow row) {
        return (long) (MEMORY_GROWTH_FACTOR * residentBytesByRow.getOrDefault(row, 0L));
    }

    /** Returns the time that all controls have taken, with their groups that are not recorded. */
    Duration controlTime() {
        return controlTime;
    }

    /** Host noise can look like distortion, so it must be detected twice in one round before the row leaves its slices. */
    private void onDistortions(
            final Map<PlannedRow, ForkOutcome> forks,
            final Set<PlannedRow> distortionSuspects,
            final SliceControl control) {
        for (final Map.Entry<PlannedRow, ForkOutcome> fork : forks.entrySet()) {
            final PlannedRow row = fork.getKey();
            final String reason = fork.getValue().reason();
            if (fork.getValue().notes().containsKey(Notes.SLICE_DISTORTION) && distortionSuspects.add(row)) {
                progress.onMessage(
                        "Repeating this round's forks, because time slices may have biased " + row + ": " + reason);
            } else if (lengthenSlices(row, reason, control)) {
                return;
            } else {
                progress.onMessage("Warning: measuring " + row + " without time slices: " + reason);
                unsliceableReasons.put(row, reason);
            }
        }
    }

    /** Runs the longest prefix of the rows that fits into memory as one slice group, and returns the finished forks. */
    private List<GroupMember> runGroup(
            final List<PlannedRow> rows, final int firstIndex, final int round, final int suspensionCount) {
        final BooleanSupplier isAborted =
                () -> isStopped.getAsBoolean() || suspensionCount != JobControl.suspensionCount();
        final List<GroupMember> forks = new ArrayList<>();
        long reservedBytes = 0; // for the forks that have not grown to their known size yet
        final long initialBytes = availableBytes.getAsLong();
        try (SliceGroup group = new SliceGroup(isAborted)) {
            for (final PlannedRow row : rows) {
                reservedBytes += knownMemoryBytes(row);
                final boolean fits = reservedBytes <= initialBytes && availableBytes.getAsLong() >= forkMemoryBytes;
                if (isAborted.getAsBoolean() || (!forks.isEmpty() && !fits)) {
                    break;
                }
                final GroupMember fork;
                try {
                    fork = launcher(row).launchSliced(row, firstIndex + forks.size(), group::poll);

                } catch (final IOException e) {
                    unsliceableReasons.put(row, "no Unix socket can be created: " + e.getMessage());
                    break;
                }
                forks.add(fork);
                group.add(fork);
                if (!launcher(row).startsConcurrently()) {
                    observeMemory(fork);
                    group.awaitStarts(mayOverlapNextStart(row) ? 1 : 0);
                    forks.forEach(this::observeMemory);
                }
            }
            group.run(new Random(schedule.seed() + ((long) round << Integer.SIZE) + firstIndex));
        }
        return forks;
    }

    private void observeMemory(final GroupMember fork) {
        forkMemoryBytes = Math.max(forkMemoryBytes, (long) (MEMORY_GROWTH_FACTOR * fork.residentBytes()));
    }

    /** A starting JVM uses little more than one CPU. The foreign processes of a controlled row may have any size. */
    private boolean mayOverlapNextStart(final PlannedRow row) {
        return !schedule.controlledRows().contains(row)
                && availableBytes.getAsLong() >= OVERLAP_MEMORY_FACTOR * forkMemoryBytes;
    }

    private ForkOutcome runUnsliced(
            final PlannedRow row, final int index, final int round, final String defaultReason) {
        progress.onForksStart(List.of(row));
        final ForkOutcome outcome = unslicedForks.measure(launcher(row), row, index, round);
        final String reason = unsliceableReasons.getOrDefault(row, defaultReason);
        return reason.isEmpty() ? outcome : outcome.withNotes(Map.of(Notes.UNSLICED, reason));
    }

    private ForkLauncher launcher(final PlannedRow row) {
        return Objects.requireNonNull(launchers.get(row.variant()));
    }

    @Override
    public void close() {
        spareGroups.close();
        unslicedForks.close();
    }
}
