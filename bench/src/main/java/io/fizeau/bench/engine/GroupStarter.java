package io.fizeau.bench.engine;

import io.fizeau.results.run.MeasurementMethod;
import io.fizeau.results.run.Notes;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Starts and runs slice groups with as many forks as fit into memory. Used by one thread. */
final class GroupStarter {
    /** The minimum estimate of the memory that one fork and its child processes need. It grows if a larger fork is observed. */
    private static final long MIN_FORK_MEMORY_BYTES = 600L << 20;

    /** The factor by which the memory usage of a fork may grow after its warm-up. */
    private static final double MEMORY_GROWTH_FACTOR = 1.5;

    /** Each further fork that starts at once needs room for this many, because their servers do not exist yet. */
    private static final int OVERLAP_MEMORY_FACTOR = 4;

    /** All of them verify their messages on the same two CPUs. */
    private static final int MAX_OVERLAPPING_STARTS = 3;

    private final int cpuCount = Runtime.getRuntime().availableProcessors();
    private final Function<PlannedRow, ForkLauncher> launchers;
    private final LongSupplier availableBytes;
    private final Map<PlannedRow, Long> residentBytesByRow = new HashMap<>();
    private long forkMemoryBytes = MIN_FORK_MEMORY_BYTES; // written by observeMemory

    /**
     * Creates the starter.
     *
     * @param availableBytes returns the memory that new processes can use.
     */
    GroupStarter(final Function<PlannedRow, ForkLauncher> launchers, final LongSupplier availableBytes) {
        this.launchers = launchers;
        this.availableBytes = availableBytes;
    }

    /** Learns how much memory a row needs. */
    void onLoneFork(final PlannedRow row, final ForkOutcome outcome) {
        residentBytesByRow.put(row, Long.parseLong(outcome.notes().getOrDefault(Notes.RESIDENT_BYTES, "0")));
    }

    /** Returns whether the forks of the first two rows can be alive together. */
    boolean fitsTwoForks(final List<PlannedRow> rows) {
        return availableBytes.getAsLong()
                >= Math.max(
                        2 * forkMemoryBytes,
                        rows.stream().limit(2).mapToLong(this::knownMemoryBytes).sum());
    }

    private long knownMemoryBytes(final PlannedRow row) {
        return (long) (MEMORY_GROWTH_FACTOR * residentBytesByRow.getOrDefault(row, 0L));
    }

    /**
     * Runs the longest prefix of the rows that fits into memory as one group, and returns its closed forks. Unless it is aborted, that
     * is at least one.
     *
     * @param random determines the order of the slices.
     * @throws IOException if a fork's control socket cannot be created.
     */
    Map<PlannedRow, GroupMember> run(
            final PlannedScenario scenario,
            final List<PlannedRow> rows,
            final Random random,
            final BooleanSupplier isAborted)
            throws IOException {
        final Map<PlannedRow, GroupMember> forks = new LinkedHashMap<>();
        long reservedBytes = 0; // for the forks that have not grown to their known size yet
        final long initialBytes = availableBytes.getAsLong();
        try (SliceGroup group = new SliceGroup(isAborted)) {
            for (final PlannedRow row : rows) {
                reservedBytes += knownMemoryBytes(row);
                final boolean fits = reservedBytes <= initialBytes && availableBytes.getAsLong() >= forkMemoryBytes;
                if (isAborted.getAsBoolean() || (!forks.isEmpty() && !fits)) {
                    break;
                }
                final ForkLauncher launcher = launchers.apply(row);
                final GroupMember fork =
                        launcher.launchSliced(row, scenario.method() == MeasurementMethod.BLOCKS, group::poll);
                forks.put(row, fork);
                group.add(fork);
                if (!launcher.startsConcurrently()) {
                    observeMemory(fork);
                    group.awaitStarts(overlappingStarts(scenario, row));
                    forks.values().forEach(this::observeMemory);
                }
            }
            group.run(random);
        }
        return forks;
    }

    private void observeMemory(final GroupMember fork) {
        forkMemoryBytes = Math.max(forkMemoryBytes, (long) (MEMORY_GROWTH_FACTOR * fork.residentBytes()));
    }

    /**
     * Returns how many forks may still be starting when the next one starts. Each uses little more than one CPU. The foreign processes
     * of a controlled row may have any size.
     */
    private int overlappingStarts(final PlannedScenario scenario, final PlannedRow row) {
        final long fittingCount = availableBytes.getAsLong() / (OVERLAP_MEMORY_FACTOR * forkMemoryBytes);
        return scenario.controlledRows().contains(row)
                ? 0
                : (int) Math.min(fittingCount, Math.clamp(cpuCount - 1L, 1, MAX_OVERLAPPING_STARTS));
    }
}
