package io.fizeau.transports.link.relay;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.transports.link.Blackout;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

/**
 * The thread of a link that carries packets through this process. It works until it is closed; when its work throws, it stops, and
 * {@link #trouble()} says why. Thread-safe.
 */
public final class RelayThread implements AutoCloseable {
    /** What carries the packets; its methods are called by the relay's thread only. */
    public interface DatagramSender {
        /** Called first. */
        default void onStart() {}

        /**
         * Carries what there is.
         *
         * @param paths both directions.
         * @return how many packets came or went.
         */
        int carry(Paths paths);

        /**
         * Waits, a little, for something to carry.
         *
         * @param workCount what {@link #carry} returned.
         * @param paths both directions.
         */
        void idle(int workCount, Paths paths);

        /** Called last: releases what carries. */
        void onClose();
    }

    private static final long PATIENCE_S = 5;

    /** What other threads want done between two packets. */
    private final ConcurrentLinkedQueue<FutureTask<?>> requests = new ConcurrentLinkedQueue<>();

    private final String name;
    private final AgentRunner runner;
    private final Thread thread;
    private final DatagramSender carrier;
    /** Written by the relay's thread. */
    private Paths paths;
    /** Written by the relay's thread. */
    private volatile String trouble = "";

    /**
     * Starts the thread.
     *
     * @param name its name.
     * @param carrier what it works with, which is closed with it.
     * @param first the paths to begin with.
     */
    public RelayThread(final String name, final DatagramSender carrier, final Paths first) {
        this.name = name;
        this.carrier = carrier;
        this.paths = first;
        this.runner = new AgentRunner(new Waiting(), this::onError, null, new Relaying());
        this.thread = AgentRunner.startOnThread(runner, task -> {
            final Thread made = new Thread(task, name);
            made.setDaemon(true);
            return made;
        });
        assert thread.isDaemon();
    }

    /**
     * Has the relay's thread do something between two packets.
     *
     * @param request what to do.
     * @param <T> what it gives.
     * @return what it gave.
     * @throws io.fizeau.core.error.TransportException if the thread has stopped, or does not answer.
     */
    public <T> T ask(final Callable<T> request) {
        final FutureTask<T> task = new FutureTask<>(request);
        requests.add(task);
        try {
            return task.get(PATIENCE_S, TimeUnit.SECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed("interrupted while waiting for the link's relay", e);
        } catch (final TimeoutException e) {
            throw failed("the link's relay does not answer within " + PATIENCE_S + " s", e);
        } catch (final ExecutionException e) {
            if (e.getCause() instanceof TransportException known) {
                throw known;
            }
            throw failed("the link's relay failed: " + e.getCause(), e);
        }
    }

    private static TransportException failed(final String message, final Exception cause) {
        return new TransportException(NextStep.FAIL_RUN, message, cause);
    }

    /**
     * Replaces the paths; to be called within {@link #ask}.
     *
     * @param next the new paths.
     */
    public void replace(final Paths next) {
        paths = next;
    }

    /** The paths, for use within {@link #ask}. */
    public Paths paths() {
        return paths;
    }

    /**
     * Loses everything in both directions for a while.
     *
     * @param duration how long.
     * @return when it began and ends.
     */
    public Blackout blackout(final Duration duration) {
        final long lengthNs = Blackout.checkedNs(duration);
        return ask(() -> {
            final long nowNs = System.nanoTime();
            paths.toServer().blackout(nowNs, nowNs + lengthNs);
            paths.toClient().blackout(nowNs, nowNs + lengthNs);
            return new Blackout(nowNs, nowNs + lengthNs);
        });
    }

    /** Why the thread has stopped, or empty. */
    public String trouble() {
        return trouble;
    }

    @Override
    public void close() {
        runner.close();
    }

    private void onError(final Throwable error) {
        trouble = "the link's relay stopped: " + error;
    }

    private final class Relaying implements Agent {
        @Override
        public void onStart() {
            carrier.onStart();
        }

        @Override
        public int doWork() {
            for (FutureTask<?> task = requests.poll(); task != null; task = requests.poll()) {
                task.run();
            }
            // After an error it only answers: a link that goes on after it lost a packet would hide that.
            return trouble.isEmpty() ? carrier.carry(paths) : 0;
        }

        @Override
        public void onClose() {
            carrier.onClose();
        }

        @Override
        public String roleName() {
            return name;
        }
    }

    private final class Waiting implements IdleStrategy {
        @Override
        public void idle(final int workCount) {
            carrier.idle(workCount, paths);
        }

        @Override
        public void idle() {
            carrier.idle(0, paths);
        }

        @Override
        public void reset() {
            // What it waits for is in the paths.
        }
    }
}
