package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.coordinator.doctor.CoreToCoreProbe;
import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.progress.ProgressListener;
import io.fizeau.core.host.HostFiles;
import io.fizeau.results.run.Slices;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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
    /** The memory to keep available for one more client and server, unless a larger pair has been seen. */
    private static final long MIN_PAIR_BYTES = 600L << 20;

    /** The factor by which a pair may grow after its warm-up. */
    private static final double MEMORY_GROWTH_FACTOR = 1.5;

    private final RunPlan plan;
    private final Map<String, ForkRunner> runners;
    private final LongSupplier availableBytes;
    private final ProgressListener progress;
    private final BooleanSupplier isStopped;
    private final Map<PlannedRow, String> unsliceable = new HashMap<>();
    private long pairBytes = MIN_PAIR_BYTES;

    /** The receiver of outcomes, in the order of the forks' indexes. */
    interface ForkOutcomeConsumer {
        void accept(PlannedRow row, ForkOutcome outcome);
    }

    /**
     * Creates the runner.
     *
     * @param runners the fork runners by variant name; the caller keeps ownership.
     * @param availableBytes returns the memory that new processes can use.
     * @param isStopped returns whether the run must end now.
     */
    ScenarioRunner(
            final RunPlan plan,
            final Map<String, ForkRunner> runners,
            final LongSupplier availableBytes,
            final ProgressListener progress,
            final BooleanSupplier isStopped) {
        this.plan = plan;
        this.runners = runners;
        this.availableBytes = availableBytes;
        this.progress = progress;
        this.isStopped = isStopped;
        unsliceable.putAll(plan.slices().optedOut());
        if (!JobControl.isAvailable()) {
            plan.slices()
                    .sliced()
                    .keySet()
                    .forEach(row -> unsliceable.put(row, "processes cannot be stopped on this platform"));
        }
    }

    /**
     * Runs one fork of each row, or fewer if the run is stopped.
     *
     * @param firstIndex the first fork's position in execution order.
     */
    void run(final List<PlannedRow> rows, final int firstIndex, final int round, final ForkOutcomeConsumer consumer) {
        final List<PlannedRow> sliced = new ArrayList<>(rows);
        sliced.removeIf(row -> !plan.slices().sliced().containsKey(row) || unsliceable.containsKey(row));
        final List<PlannedRow> unsliced = new ArrayList<>(rows);
        unsliced.removeAll(sliced);
        final Set<PlannedRow> suspects = new HashSet<>();
        int index = firstIndex;
        boolean isShortOfMemory = false;
        while (sliced.size() > 1 && !isStopped.getAsBoolean()) {
            if (availableBytes.getAsLong() < 2 * pairBytes) {
                isShortOfMemory = true;
                break;
            }
            final int suspensions = JobControl.awaitRunning();
            progress.onGroup(round, sliced);
            final List<SlicedFork> forks = runGroup(sliced, index, round, suspensions);
            if (suspensions != JobControl.suspensions()) {
                progress.onNote("The run was suspended: repeating the forks that were running.");
                forks.forEach(SlicedFork::outcome);
                continue;
            }
            final List<ForkOutcome> outcomes =
                    forks.stream().map(SlicedFork::outcome).toList();
            boolean isRepeated = false;
            for (int i = 0; i < forks.size(); i++) {
                if (!outcomes.get(i).isOk() && forks.get(i).isSlicingSuspect() && !isStopped.getAsBoolean()) {
                    onFailureInSlices(sliced.get(i), outcomes.get(i), suspects);
                    isRepeated = true;
                }
            }
            // The whole group is repeated, so that the forks of a round remain paired.
            if (!isRepeated) {
                final Map<String, String> notes = forks.size() > 1
                        ? Map.of(Slices.GROUP_NOTE, Integer.toString(index))
                        : Map.of(Slices.UNSLICED_NOTE, "too little memory for two clients and servers");
                if (forks.size() < sliced.size() && !isShortOfMemory && !isStopped.getAsBoolean()) {
                    progress.onNote("Low memory: only " + forks.size() + " of " + sliced.size()
                            + " forks run together, so the intervals are wider.");
                }
                isShortOfMemory |= forks.size() < sliced.size();
                outcomes.forEach(outcome -> consumer.accept(sliced.remove(0), outcome.withNotes(notes)));
                index += outcomes.size();
            }
            sliced.stream().filter(unsliceable::containsKey).forEach(unsliced::add);
            sliced.removeAll(unsliced);
        }
        unsliced.addAll(0, sliced);
        for (final PlannedRow row : unsliced) {
            if (!isStopped.getAsBoolean()) {
                consumer.accept(
                        row,
                        runUnsliced(
                                row, index++, round, isShortOfMemory ? "too little memory for the whole group" : ""));
            }
        }
    }

    /** Host noise can imitate distortion, so that needs two detections in one round. Any other failure counts at once. */
    private void onFailureInSlices(final PlannedRow row, final ForkOutcome outcome, final Set<PlannedRow> suspects) {
        if (outcome.notes().containsKey(Slices.DISTORTION_NOTE) && suspects.add(row)) {
            progress.onNote("Repeating the group to confirm that slices distort " + row + ": " + outcome.reason());
        } else {
            progress.onNote("Warning: measuring " + row + " without time slices: " + outcome.reason());
            unsliceable.put(row, outcome.reason());
        }
    }

    /** Runs as many of the first rows as fit into memory, and returns their ended forks. */
    private List<SlicedFork> runGroup(
            final List<PlannedRow> rows, final int firstIndex, final int round, final int suspensions) {
        final BooleanSupplier isAborted = () -> isStopped.getAsBoolean() || suspensions != JobControl.suspensions();
        final List<SlicedFork> forks = new ArrayList<>();
        try (SliceGroup group = new SliceGroup(isAborted)) {
            for (final PlannedRow row : rows) {
                if (isAborted.getAsBoolean() || (!forks.isEmpty() && availableBytes.getAsLong() < pairBytes)) {
                    break;
                }
                final SlicedFork fork;
                try {
                    fork = runner(row)
                            .launchSliced(
                                    row,
                                    firstIndex + forks.size(),
                                    Objects.requireNonNull(
                                            plan.slices().sliced().get(row)),
                                    group::keepAlive);
                } catch (final IOException e) {
                    unsliceable.put(row, "no Unix socket can be created: " + e.getMessage());
                    break;
                }
                forks.add(fork);
                group.add(fork);
                pairBytes = Math.max(pairBytes, (long) (MEMORY_GROWTH_FACTOR
                        * new HostMemory(HostFiles.ofThisHost()).residentBytes(fork.processes())));
            }
            final Map<String, String> params = rows.get(0).params();
            try (CoreToCoreProbe probe = new CoreToCoreProbe(CpuPlacement.choose(
                    params.getOrDefault("clientCpu", CpuPlacement.AUTO),
                    params.getOrDefault("serverCpu", CpuPlacement.AUTO),
                    CpuAffinity.allowed()))) {
                group.run(new Random(plan.seed() + ((long) round << Integer.SIZE) + firstIndex), probe::roundTripNs);
            }
        }
        return forks;
    }

    private ForkOutcome runUnsliced(final PlannedRow row, final int index, final int round, final String otherReason) {
        progress.onFork(index, round, row);
        final ForkOutcome outcome = runner(row).run(row, index, round);
        final String reason = unsliceable.getOrDefault(row, otherReason);
        return reason.isEmpty() ? outcome : outcome.withNotes(Map.of(Slices.UNSLICED_NOTE, reason));
    }

    private ForkRunner runner(final PlannedRow row) {
        return Objects.requireNonNull(runners.get(row.variant()));
    }
}
