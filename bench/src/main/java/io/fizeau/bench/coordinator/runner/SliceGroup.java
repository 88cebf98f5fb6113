package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.protocol.SliceTurn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Forks that are alive together and alternate in time slices. One runs while SIGSTOP holds the others. Used by one thread.
 */
final class SliceGroup implements AutoCloseable {
    /** A fork that has been stopped for this long gets an unrecorded turn, so that its liveness timeouts do not expire. */
    private static final long KEEP_ALIVE_NS = TimeUnit.MILLISECONDS.toNanos(700);

    /** A keep-alive disturbs the running fork, so it interrupts only turns that are far longer than a slice. */
    private static final long LONG_TURN_NS = TimeUnit.MILLISECONDS.toNanos(600);

    private final List<SlicedFork> forks = new ArrayList<>();
    private final BooleanSupplier isAborted;

    /** Creates an empty group. All methods return early once {@code isAborted} is true. */
    SliceGroup(final BooleanSupplier isAborted) {
        this.isAborted = isAborted;
    }

    /** Takes ownership of a fork, and blocks until it waits for its first turn or has failed. */
    void add(final SlicedFork fork) {
        forks.add(fork);
        awaitTurnEnd(fork);
    }

    /**
     * Runs cycles until all forks have ended. Each cycle gives every fork one turn, in random order. The first cycle is the
     * adaptive warm-up, and runs in the order of launch, so that each fork has been stopped for long before it.
     *
     * @param coreToCoreNs probes the host before each cycle; returns 0 if it cannot.
     */
    void run(final Random random, final LongSupplier coreToCoreNs) {
        final List<SlicedFork> order = new ArrayList<>(forks);
        long previousEndNs = 0;
        while (order.stream().anyMatch(SlicedFork::isStopped) && !isAborted.getAsBoolean()) {
            final long probeNs = coreToCoreNs.getAsLong();
            for (final SlicedFork fork : order) {
                keepAlive();
                if (fork.isStopped() && !isAborted.getAsBoolean()) {
                    fork.proceed(previousEndNs, probeNs);
                    awaitTurnEnd(fork);
                    previousEndNs = fork.sliceEndNs();
                }
            }
            Collections.shuffle(order, random);
        }
    }

    private void awaitTurnEnd(final SlicedFork fork) {
        while (!isAborted.getAsBoolean() && !fork.poll()) {
            if (fork.nsInState() > LONG_TURN_NS) {
                keepAlive();
            }
        }
    }

    /** Serves the transports' timers in the forks that have been stopped for long. */
    void keepAlive() {
        for (final SlicedFork fork : forks) {
            if (fork.isStopped() && fork.nsInState() > KEEP_ALIVE_NS && !isAborted.getAsBoolean()) {
                fork.grant(SliceTurn.KEEP_ALIVE);
                awaitTurnEnd(fork);
            }
        }
    }

    /** Ends all processes of the group, running or stopped. */
    @Override
    public void close() {
        forks.forEach(SlicedFork::close);
    }
}
