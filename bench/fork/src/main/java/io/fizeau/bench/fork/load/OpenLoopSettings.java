package io.fizeau.bench.fork.load;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantees;
import java.util.concurrent.TimeUnit;

/**
 * The settings specific to an open loop.
 *
 * @param arrivals the send schedule.
 * @param deadlineNs the response time after which a message counts as late; also the drain timeout at the end of a
 *     phase.
 * @param connections the number of connections.
 * @param responseThread the thread that receives the responses.
 * @param isPerSize whether each size class of the workload has its own connection; otherwise see {@link #connectionOf}.
 */
public record OpenLoopSettings(
        Arrivals arrivals, long deadlineNs, int connections, ResponseThread responseThread, boolean isPerSize) {
    /** The maximum number of connections. */
    public static final int MAX_CONNECTIONS = 10_000;

    /** The most delivering threads that each get their own recorders, which take a few megabytes. More threads share them. */
    static final int MAX_TRACKERS = 64;

    /** Keeps the choice of a connection independent of the service time and the size, which also follow from the sequence. */
    private static final long ROUTING_SALT = 0x5851f42d4c957f2dL;

    private static final long MIN_DEADLINE_NS = TimeUnit.MICROSECONDS.toNanos(1);
    private static final long MAX_DEADLINE_NS = TimeUnit.MINUTES.toNanos(1);

    /** Creates settings whose connections carry messages of any size. */
    public OpenLoopSettings(
            final Arrivals arrivals,
            final long deadlineNs,
            final int connections,
            final ResponseThread responseThread) {
        this(arrivals, deadlineNs, connections, responseThread, false);
    }

    /** Validates the arguments. */
    public OpenLoopSettings {
        if (deadlineNs < MIN_DEADLINE_NS || deadlineNs > MAX_DEADLINE_NS) {
            throw TransportException.badRequest(
                    "deadline=" + deadlineNs + "ns must be from 1us to 60s: after it a message counts as late");
        }
        if (connections < 1 || connections > MAX_CONNECTIONS) {
            throw TransportException.badRequest("connections=" + connections + " must be from 1 to " + MAX_CONNECTIONS);
        }
    }

    /** Returns whether each message takes a random connection. Poisson arrivals in turn would reach each at almost equal intervals. */
    boolean routesAtRandom() {
        return connections > 1 && !isPerSize && arrivals.pattern() == ArrivalPattern.POISSON;
    }

    /** Returns the index of a message's connection, unless each size class has its own. */
    int connectionOf(final long sequence) {
        return Math.floorMod(routesAtRandom() ? SplitMix64.mix(sequence ^ ROUTING_SALT) : sequence, connections);
    }

    /**
     * Chooses the thread that receives the responses: the sending thread, unless polling would block it.
     *
     * @param threadingMode the client's threading mode.
     * @param clientThreads the requested number: 1, 2, or 0 to choose by transport.
     * @throws TransportException if the transport does not support the request.
     */
    public static ResponseThread chooseResponseThread(
            final Guarantees guarantees, final ThreadingMode threadingMode, final int clientThreads) {
        if (threadingMode == ThreadingMode.INTERNAL) {
            return ResponseThread.TRANSPORT;
        }
        final boolean supportsReceiverThread = guarantees.ioModel().allowsConcurrentSend();
        final boolean requiresReceiverThread = guarantees.ioModel().blocksInPoll();
        if (clientThreads == 1 && requiresReceiverThread) {
            throw TransportException.badRequest(
                    "clientThreads=1 cannot be combined with a transport that blocks in poll: a"
                            + " blocked thread cannot follow a schedule; use 2");
        }
        if ((clientThreads == 2 || requiresReceiverThread) && !supportsReceiverThread) {
            throw TransportException.badRequest(
                    requiresReceiverThread
                            ? "an open loop cannot follow its schedule if its only thread blocks in poll: remove the"
                                    + " option wait or threading from the spec"
                            : "clientThreads=2 cannot be combined with this caller-driven transport: one thread must"
                                    + " both send and deliver; use 1");
        }
        return clientThreads == 2 || requiresReceiverThread ? ResponseThread.RECEIVER : ResponseThread.SENDER;
    }

    /** Returns the number of receiver threads; 0 if other threads deliver. */
    public int receiverThreadCount(final Guarantees guarantees) {
        if (responseThread != ResponseThread.RECEIVER) {
            return 0;
        }
        return guarantees.ioModel().isThreadPerConnection() ? connections : 1;
    }

    /**
     * Returns the idle mode of the sending and receiver threads. They spin only if polls do not block, and if the
     * sender has a CPU in addition to the CPUs that the server, the receivers and the transport's threads need.
     *
     * @param cpuCount the number of available CPUs.
     */
    public IdleMode idleMode(final int cpuCount, final Guarantees guarantees) {
        final int otherThreadCount =
                1 + (responseThread == ResponseThread.TRANSPORT ? 1 : receiverThreadCount(guarantees));
        // A blocked receiver must be able to wake on the sender's CPU.
        return cpuCount > otherThreadCount && !guarantees.ioModel().blocksInPoll() ? IdleMode.SPIN : IdleMode.YIELD;
    }
}
