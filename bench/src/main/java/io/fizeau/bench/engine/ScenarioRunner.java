package io.fizeau.bench.engine;

import io.fizeau.results.run.Slices;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Measures the rows of one scenario in one round: in time slices where possible, and otherwise one fork at a time. It
 * remembers the rows that cannot be sliced. Used by one thread.
 */
final class ScenarioRunner {
    /**
     * The minimum estimate of the memory that one fork and its child processes need. The estimate grows if a larger fork is
     * observed.
     */
    private static final long MIN_FORK_MEMORY_BYTES = 600L << 20;

    /** The factor by which the memory usage of a fork may grow after its warm-up. */
    private static final double MEMORY_GROWTH_FACTOR = 1.5;

    private final Schedule schedule;
    private final RunWriter writer;
    private final Map<String, ? extends ForkLauncher> launchers;
    private final LongSupplier availableBytes;
    private final ProgressListener progress;
    private final BooleanSupplier isStopped;
    private final Map<PlannedRow, String> unsliceableReasons = new HashMap<>();
    private long forkMemoryBytes = MIN_FORK_MEMORY_BYTES;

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
        unsliceableReasons.putAll(schedule.unslicedReasons());
        if (!JobControl.isAvailable()) {
            schedule.slicedRows()
                    .forEach(row -> unsliceableReasons.put(row, "processes cannot be stopped on this platform"));
        }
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
        int index = firstIndex;
        boolean isLowOnMemory = false;
        while (slicedRows.size() > 1 && !isStopped.getAsBoolean()) {
            if (availableBytes.getAsLong() < 2 * forkMemoryBytes) {
                isLowOnMemory = true;
                break;
            }
            final int suspensionCount = JobControl.awaitRunning();
            progress.onGroupStart(round, slicedRows);
            final List<GroupMember> forks = runGroup(slicedRows, index, round, suspensionCount);
            final boolean wasSuspended = suspensionCount != JobControl.suspensionCount();
            if (wasSuspended) {
                progress.onMessage("The run was suspended: repeating the forks that were running.");
            } else if (forks.size() < slicedRows.size() && !isLowOnMemory && !isStopped.getAsBoolean()) {
                progress.onMessage("Low memory: only " + forks.size() + " of " + slicedRows.size()
                        + " forks run together, so the confidence intervals are wider.");
                isLowOnMemory = true;
            }
            final Map<PlannedRow, ForkOutcome> kept =
                    keptOutcomes(slicedRows, forks, index, wasSuspended, distortionSuspects);
            kept.forEach(consumer::accept);
            slicedRows.removeAll(kept.keySet());
            index += kept.size();
            slicedRows.stream().filter(unsliceableReasons::containsKey).forEach(unslicedRows::add);
            slicedRows.removeAll(unslicedRows);
        }
        unslicedRows.addAll(0, slicedRows);
        for (final PlannedRow row : unslicedRows) {
            if (!isStopped.getAsBoolean()) {
                consumer.accept(
                        row,
                        runUnsliced(row, index++, round, isLowOnMemory ? "too little memory for the whole group" : ""));
            }
        }
    }

    /**
     * Returns the outcomes of a group that count, and deletes the files of the others. If the run was suspended or slices
     * distorted a fork, the group is repeated, so that its forks remain paired. A fork that failed for any other reason is
     * never repeated.
     */
    private Map<PlannedRow, ForkOutcome> keptOutcomes(
            final List<PlannedRow> rows,
            final List<GroupMember> forks,
            final int firstIndex,
            final boolean wasSuspended,
            final Set<PlannedRow> distortionSuspects) {
        final List<ForkOutcome> outcomes =
                forks.stream().map(GroupMember::outcome).toList();
        final boolean[] isFailure = new boolean[forks.size()];
        boolean mustRepeat = wasSuspended;
        for (int i = 0; i < forks.size(); i++) {
            final ForkOutcome outcome = outcomes.get(i);
            final boolean isDueToSlicing = outcome.notes().containsKey(Slices.UNSLICED_NOTE)
                    || outcome.notes().containsKey(Slices.DISTORTION_NOTE);
            isFailure[i] = outcome.hasViolation()
                    || (!outcome.isOk()
                            && !isDueToSlicing
                            && (!wasSuspended || forks.get(i).hasExitedByItself()));
            if (isDueToSlicing && !isFailure[i] && !wasSuspended && !isStopped.getAsBoolean()) {
                onDistortion(rows.get(i), outcome, distortionSuspects);
                mustRepeat = true;
            }
        }
        final Map<String, String> notes = forks.size() > 1
                ? Map.of(Slices.GROUP_NOTE, Integer.toString(firstIndex))
                : Map.of(Slices.UNSLICED_NOTE, "too little memory for two forks");
        final Map<PlannedRow, ForkOutcome> kept = new LinkedHashMap<>();
        for (int i = 0; i < forks.size(); i++) {
            if (mustRepeat && !isFailure[i]) {
                writer.discardFork(firstIndex + i);
            } else {
                writer.renumberFork(firstIndex + i, firstIndex + kept.size());
                kept.put(rows.get(i), outcomes.get(i).withNotes(notes));
            }
        }
        return kept;
    }

    /** Host noise can look like distortion, so it must be detected twice in one round before the row runs unsliced. */
    private void onDistortion(
            final PlannedRow row, final ForkOutcome outcome, final Set<PlannedRow> distortionSuspects) {
        if (outcome.notes().containsKey(Slices.DISTORTION_NOTE) && distortionSuspects.add(row)) {
            progress.onMessage("Repeating this round's forks, because time slices may have biased " + row + ": "
                    + outcome.reason());
        } else {
            progress.onMessage("Warning: measuring " + row + " without time slices: " + outcome.reason());
            unsliceableReasons.put(row, outcome.reason());
        }
    }

    /** Runs the longest prefix of the rows that fits into memory as one slice group, and returns the finished forks. */
    private List<GroupMember> runGroup(
            final List<PlannedRow> rows, final int firstIndex, final int round, final int suspensionCount) {
        final BooleanSupplier isAborted =
                () -> isStopped.getAsBoolean() || suspensionCount != JobControl.suspensionCount();
        final List<GroupMember> forks = new ArrayList<>();
        try (SliceGroup group = new SliceGroup(isAborted)) {
            for (final PlannedRow row : rows) {
                if (isAborted.getAsBoolean() || (!forks.isEmpty() && availableBytes.getAsLong() < forkMemoryBytes)) {
                    break;
                }
                final GroupMember fork;
                try {
                    fork = launcher(row).launchSliced(row, firstIndex + forks.size(), group::keepAlive);

                } catch (final IOException e) {
                    unsliceableReasons.put(row, "no Unix socket can be created: " + e.getMessage());
                    break;
                }
                forks.add(fork);
                group.add(fork);
                forkMemoryBytes = Math.max(forkMemoryBytes, (long) (MEMORY_GROWTH_FACTOR * fork.residentBytes()));
            }
            group.run(new Random(schedule.seed() + ((long) round << Integer.SIZE) + firstIndex));
        }
        return forks;
    }

    private ForkOutcome runUnsliced(
            final PlannedRow row, final int index, final int round, final String defaultReason) {
        progress.onForkStart(index, round, row);
        final ForkOutcome outcome = launcher(row).run(row, index, round);
        final String reason = unsliceableReasons.getOrDefault(row, defaultReason);
        return reason.isEmpty() ? outcome : outcome.withNotes(Map.of(Slices.UNSLICED_NOTE, reason));
    }

    private ForkLauncher launcher(final PlannedRow row) {
        return Objects.requireNonNull(launchers.get(row.variant()));
    }
}
