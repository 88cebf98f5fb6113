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
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
     * Runs one fork of each row, or fewer if the run is stopped. The rows for which no step keeps a fork run again.
     *
     * @param firstIndex the first fork's position in execution order.
     * @param consumer receives the outcomes in the order of the forks' indexes.
     */
    void run(
            final List<PlannedRow> rows,
            final int firstIndex,
            final int round,
            final BiConsumer<PlannedRow, ForkOutcome> consumer) {
        final ScenarioRound current = new ScenarioRound(rows, firstIndex, round, consumer);
        useSpareGroup(current);
        while (sliceableRows(current).size() > 1 && !isStopped.getAsBoolean()) {
            final Optional<Attempt> attempt = attemptSlices(current, sliceableRows(current));
            if (attempt.isEmpty()) {
                break;
            }
            record(current, attempt.get());
        }
        runUnsliced(current);
    }

    private List<PlannedRow> sliceableRows(final ScenarioRound current) {
        return current.pendingRows().stream()
                .filter(row -> schedule.slicedRows().contains(row) && !unsliceableReasons.containsKey(row))
                .toList();
    }

    /** Runs the control and one slice group of the rows; empty if the control rules slices out, or no two forks fit into memory. */
    private Optional<Attempt> attemptSlices(final ScenarioRound current, final List<PlannedRow> rows) {
        final Map<PlannedRow, ForkOutcome> lone = fitsTwoForks(rows) ? runControl(current, rows) : Map.of();
        final Optional<String> obstacle = lone.values().stream()
                .flatMap(outcome -> Stream.ofNullable(outcome.notes().get(Notes.UNSLICED)))
                .findFirst();
        if (obstacle.isPresent() && lone.values().stream().allMatch(ForkOutcome::isSound)) {
            giveUpSlices(rows, obstacle.get());
            return Optional.empty();
        }
        // The control has shown how much memory the forks need.
        if (!fitsTwoForks(rows) && lone.values().stream().allMatch(ForkOutcome::isSound)) {
            current.markLowOnMemory();
            return Optional.empty();
        }
        progress.onForksStart(rows);
        final int suspensionCount = JobControl.awaitRunning();
        final List<GroupMember> forks = runGroup(rows, current.nextIndex(), current.round(), suspensionCount);
        Attempt attempt = Attempt.of(rows, forks);
        if (suspensionCount != JobControl.suspensionCount()) {
            attempt = repeatAfterSuspension(attempt, forks);
        } else {
            deferRowsWithoutMemory(current, attempt);
            attempt = repeatIfDistorted(current, attempt);
        }
        return Optional.of(repeatIfControlDisagrees(current, attempt, lone));
    }

    /** Keeps only the failures that the suspension does not explain. */
    private Attempt repeatAfterSuspension(final Attempt attempt, final List<GroupMember> forks) {
        // Many tools send SIGCONT after SIGTERM.
        if (!isStopped.getAsBoolean()) {
            progress.onMessage("The run was suspended: repeating the forks that were running.");
        }
        return attempt.keeping((row, outcome) -> outcome.hasViolation()
                || (failedRegardlessOfSlices(outcome)
                        && forks.get(attempt.rows().indexOf(row)).hasExitedByItself()));
    }

    /** The rows that did not fit into the group form the next one. */
    private void deferRowsWithoutMemory(final ScenarioRound current, final Attempt attempt) {
        if (attempt.groupSize() < attempt.rows().size() && !current.isLowOnMemory() && !isStopped.getAsBoolean()) {
            progress.onMessage("Low memory: only " + attempt.groupSize() + " of "
                    + attempt.rows().size() + " forks run together, so the confidence intervals are wider.");
            current.markLowOnMemory();
        }
    }

    /** If slices distorted a fork, the whole group is repeated, so that its forks remain paired. Other failures count. */
    private Attempt repeatIfDistorted(final ScenarioRound current, final Attempt attempt) {
        final Map<PlannedRow, ForkOutcome> distorted = attempt.keeping(
                        (row, outcome) -> isDueToSlices(outcome) && !outcome.hasViolation())
                .outcomes();
        if (distorted.isEmpty() || isStopped.getAsBoolean()) {
            return attempt;
        }
        onDistortions(current, distorted);
        return attempt.keeping((row, outcome) -> outcome.hasViolation() || failedRegardlessOfSlices(outcome));
    }

    private static boolean isDueToSlices(final ForkOutcome outcome) {
        return outcome.notes().containsKey(Notes.UNSLICED) || outcome.notes().containsKey(Notes.SLICE_DISTORTION);
    }

    private static boolean failedRegardlessOfSlices(final ForkOutcome outcome) {
        return !outcome.isOk() && !isDueToSlices(outcome);
    }

    /** Drops the outcomes that lone forks contradict. A failed lone fork and a violation always count. */
    private Attempt repeatIfControlDisagrees(
            final ScenarioRound current, final Attempt attempt, final Map<PlannedRow, ForkOutcome> lone) {
        final Map<PlannedRow, ForkOutcome> sliced = attempt.keeping(
                        (row, outcome) -> lone.containsKey(row) && !outcome.hasViolation())
                .outcomes();
        if (sliced.isEmpty() || isStopped.getAsBoolean()) {
            return attempt.withFailures(lone);
        }
        final SliceControl.Conclusion conclusion = current.control().add(sliced, lone);
        Attempt remaining = attempt;
        if (conclusion.mustRepeat()) {
            setAside(attempt, conclusion, current.nextIndex());
            remaining = attempt.keeping((row, outcome) -> !sliced.containsKey(row) && !outcome.isSound());
        } else {
            sliced.keySet().stream()
                    .filter(row -> !conclusion.failures().containsKey(row))
                    .forEach(confirmedRows::add);
        }
        final PlannedRow first = attempt.rows().get(0);
        final boolean hasFailed = !sliced.values().stream().allMatch(ForkOutcome::isOk);
        if (!conclusion.distortion().isEmpty()
                && (hasFailed || !lengthenSlices(first, conclusion.distortion(), current.control()))) {
            giveUpSlices(attempt.rows(), conclusion.distortion());
        }
        return remaining.withFailures(conclusion.failures()).withFailures(lone);
    }

    private void giveUpSlices(final List<PlannedRow> rows, final String reason) {
        progress.onMessage("Measuring " + rows.get(0).scenarioLabel() + " without time slices: " + reason);
        rows.forEach(row -> unsliceableReasons.put(row, reason));
    }

    /** Numbers the forks of a group that count, and deletes the files of the others. */
    private void record(final ScenarioRound current, final Attempt attempt) {
        final int firstIndex = current.nextIndex();
        final Map<Note, String> notes = attempt.groupSize() > 1
                ? Map.of(Notes.SLICE_GROUP, Integer.toString(firstIndex))
                : Map.of(Notes.UNSLICED, "too little memory for two forks");
        final Map<PlannedRow, ForkOutcome> kept = new LinkedHashMap<>();
        for (int i = 0; i < attempt.rows().size(); i++) {
            final PlannedRow row = attempt.rows().get(i);
            final ForkOutcome outcome = attempt.outcomes().get(row);
            if (outcome == null) {
                writer.discardFork(firstIndex + i);
            } else {
                writer.renumberFork(firstIndex + i, firstIndex + kept.size());
                kept.put(row, outcome.withNotes(notes));
            }
        }
        kept.forEach(current::record);
    }

    /** Runs a lone fork of each row that still needs its control, and keeps none of its files. */
    private Map<PlannedRow, ForkOutcome> runControl(final ScenarioRound current, final List<PlannedRow> rows) {
        final Map<PlannedRow, ForkOutcome> lone = new LinkedHashMap<>();
        for (final PlannedRow row : rows) {
            if (needsControl(row) && !isStopped.getAsBoolean()) {
                progress.onControlStart(row);
                final ForkOutcome outcome = launcher(row).run(row, current.nextIndex(), ownRound(current, row));
                writer.discardFork(current.nextIndex());
                lone.put(row, outcome);
                residentBytesByRow.put(row, Long.parseLong(outcome.notes().getOrDefault(Notes.RESIDENT_BYTES, "0")));
            }
        }
        controlTime = controlTime.plus(ForkOutcome.wallClockTime(lone.values()));
        return lone;
    }

    private void setAside(final Attempt attempt, final SliceControl.Conclusion conclusion, final int firstIndex) {
        final Map<PlannedRow, ForkOutcome> forks = attempt.outcomes();
        controlTime = controlTime.plus(ForkOutcome.wallClockTime(forks.values()));
        if (conclusion.distortion().isEmpty()
                && forks.size() == attempt.rows().size()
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

    /** Records a spare group of all sliceable rows, if there is one. */
    private void useSpareGroup(final ScenarioRound current) {
        final List<PlannedRow> rows = sliceableRows(current);
        final Map<PlannedRow, ForkOutcome> forks = rows.stream().anyMatch(this::needsControl)
                ? Map.of()
                : spareGroups.take(Set.copyOf(rows), current.nextIndex());
        controlTime = controlTime.minus(ForkOutcome.wallClockTime(forks.values()));
        record(current, new Attempt(List.copyOf(forks.keySet()), forks.size(), forks));
    }

    private boolean needsControl(final PlannedRow row) {
        return schedule.controlledRows().contains(row) && !confirmedRows.contains(row);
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
    private void onDistortions(final ScenarioRound current, final Map<PlannedRow, ForkOutcome> forks) {
        for (final Map.Entry<PlannedRow, ForkOutcome> fork : forks.entrySet()) {
            final PlannedRow row = fork.getKey();
            final String reason = fork.getValue().reason();
            if (fork.getValue().notes().containsKey(Notes.SLICE_DISTORTION) && current.addDistortionSuspect(row)) {
                progress.onMessage(
                        "Repeating this round's forks, because time slices may have biased " + row + ": " + reason);
            } else if (lengthenSlices(row, reason, current.control())) {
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

    /** Runs the pending rows one at a time. A row that has failed in slices, and was not repeated, keeps that failure. */
    private void runUnsliced(final ScenarioRound current) {
        for (final PlannedRow row : current.pendingRows()) {
            if (!isStopped.getAsBoolean()) {
                current.record(row, current.control().unexplainedFailure(row).orElseGet(() -> runAlone(current, row)));
            }
        }
    }

    /** Counts only the rounds in which a row takes part. What a fork alternates by round would otherwise repeat in every other one. */
    private int ownRound(final ScenarioRound current, final PlannedRow row) {
        return schedule.forkCount(row, 0, current.round());
    }

    private ForkOutcome runAlone(final ScenarioRound current, final PlannedRow row) {
        progress.onForksStart(List.of(row));
        final ForkOutcome outcome =
                unslicedForks.measure(launcher(row), row, current.nextIndex(), ownRound(current, row));
        final String reason = unsliceableReasons.getOrDefault(
                row, current.isLowOnMemory() ? "too little memory for the whole group" : "");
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

    /**
     * One slice group, and those of its forks that still count.
     *
     * @param rows the rows that should run, in the order of their forks.
     * @param groupSize the number of the first rows that did.
     */
    private record Attempt(List<PlannedRow> rows, int groupSize, Map<PlannedRow, ForkOutcome> outcomes) {
        static Attempt of(final List<PlannedRow> rows, final List<GroupMember> forks) {
            final Map<PlannedRow, ForkOutcome> outcomes = new LinkedHashMap<>();
            for (int i = 0; i < forks.size(); i++) {
                outcomes.put(rows.get(i), forks.get(i).outcome());
            }
            return new Attempt(rows, forks.size(), outcomes);
        }

        Attempt keeping(final BiPredicate<PlannedRow, ForkOutcome> counts) {
            final Map<PlannedRow, ForkOutcome> kept = new LinkedHashMap<>(outcomes);
            kept.entrySet().removeIf(fork -> !counts.test(fork.getKey(), fork.getValue()));
            return new Attempt(rows, groupSize, kept);
        }

        /** Returns a copy in which the unsound ones of other forks replace the outcomes of their rows, except for a violation. */
        Attempt withFailures(final Map<PlannedRow, ForkOutcome> forks) {
            final Map<PlannedRow, ForkOutcome> merged = new LinkedHashMap<>(outcomes);
            forks.forEach((row, outcome) -> {
                if (!outcome.isSound()) {
                    merged.merge(row, outcome, (kept, failure) -> kept.hasViolation() ? kept : failure);
                }
            });
            return new Attempt(rows, groupSize, merged);
        }
    }
}
