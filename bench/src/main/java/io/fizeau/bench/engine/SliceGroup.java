package io.fizeau.bench.engine;

import io.fizeau.bench.agent.SliceTurn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A group of forks that are alive at the same time and are interleaved in time slices. One fork runs while the others
 * are stopped with SIGSTOP. A <i>turn</i> is the period from resuming a fork to stopping it again: its warm-up, one
 * slice, or a keep-alive. Used by one thread.
 */
final class SliceGroup implements AutoCloseable {
    /**
     * A fork that has been stopped for this long gets a keep-alive turn, which is not measured, so that its liveness
     * timeouts do not expire.
     */
    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(700);

    /**
     * A keep-alive turn disturbs the running fork, so it is granted concurrently only if the current turn has exceeded
     * its slice by this time.
     */
    private static final long LONG_TURN_THRESHOLD_NS = TimeUnit.MILLISECONDS.toNanos(600);

    private final List<GroupMember> forks = new ArrayList<>();
    private final List<GroupMember> startingForks = new ArrayList<>();
    private final BooleanSupplier isAborted;
    private long previousSliceEndNs; // written by run

    /** Creates an empty group. All methods return early once {@code isAborted} is true. */
    SliceGroup(final BooleanSupplier isAborted) {
        this.isAborted = isAborted;
    }

    /** Takes ownership of a fork that is running its first turn. */
    void add(final GroupMember fork) {
        forks.add(fork);
        startingForks.add(fork);
    }

    /** Stops the forks whose first turn has ended, and keeps the stopped ones alive. Blocks briefly. */
    void poll() {
        startingForks.removeIf(this::pollTurnEnd);
        keepAlive();
    }

    /** Blocks until all but the given number of forks wait for their next turn or have failed. */
    void awaitStarts(final int maxStartingCount) {
        while (startingForks.size() > maxStartingCount) {
            startingForks.removeIf(this::pollTurnEnd);
        }
    }

    /**
     * Runs cycles until all forks have ended. Each cycle gives every fork one turn, in random order. The first cycle is
     * the adaptive warm-up. It runs in launch order, so that every fork has been stopped for a long time before its
     * turn.
     */
    void run(final Random random) {
        awaitStarts(0);
        final List<GroupMember> order = new ArrayList<>(forks);

        while (order.stream().anyMatch(GroupMember::isStopped) && !isAborted.getAsBoolean()) {
            for (final GroupMember fork : order) {
                keepAlive();
                if (fork.isStopped() && !isAborted.getAsBoolean()) {
                    fork.resume(SliceTurn.PROCEED, previousSliceEndNs);
                    awaitTurnEnd(fork);
                    previousSliceEndNs = fork.sliceEndNs();
                }
            }
            Collections.shuffle(order, random);
        }
    }

    private void awaitTurnEnd(final GroupMember fork) {
        boolean hasEnded;
        do {
            hasEnded = pollTurnEnd(fork);
        } while (!hasEnded);
    }

    private boolean pollTurnEnd(final GroupMember fork) {
        if (isAborted.getAsBoolean() || fork.poll()) {
            return true;
        }
        if (fork.timeInStateNs() > fork.turnTimeout().toNanos()) {
            fork.abort(ForkOutcome.timeoutReason("the fork", fork.turnTimeout()));
        } else if (fork.timeInStateNs() - fork.sliceTime().toNanos() > LONG_TURN_THRESHOLD_NS) {
            keepAlive();
        }
        return false;
    }

    /** Briefly resumes each fork that has been stopped for a long time, so that it can run its timers. */
    private void keepAlive() {
        for (final GroupMember fork : forks) {
            if (fork.isStopped() && fork.timeInStateNs() > KEEP_ALIVE_INTERVAL_NS && !isAborted.getAsBoolean()) {
                fork.resume(SliceTurn.KEEP_ALIVE, previousSliceEndNs);
                awaitTurnEnd(fork);
            }
        }
    }

    /** Terminates all processes of the group, whether running or stopped. */
    @Override
    public void close() {
        forks.forEach(GroupMember::close);
    }
}
