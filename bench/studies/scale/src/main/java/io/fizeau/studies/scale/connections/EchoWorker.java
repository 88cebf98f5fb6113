package io.fizeau.studies.scale.connections;

import io.fizeau.bench.common.usage.IdleKind;
import io.fizeau.bench.common.usage.IdleTimer;
import io.fizeau.bench.common.workload.RandomMessage;
import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.ControlChannel;
import io.fizeau.bench.fork.load.DeliveryThread;
import io.fizeau.bench.fork.load.LoadConnection;
import io.fizeau.bench.fork.load.ServerProgress;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.poll.PollLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.jspecify.annotations.Nullable;

/** The node and the connections of one client thread. Confined to that thread, except for the counters. */
final class EchoWorker {
    private static final int POLL_LIMIT = 256;
    /**
     * The time between progress checks of the client thread if the transport's internal threads receive the responses.
     */
    private static final IdleStrategy SLEEP = new SleepingIdleStrategy(TimeUnit.MICROSECONDS.toNanos(200));

    /** The maximum number of recorders, each of which takes about 1 MB. */
    private static final int MAX_RECORDERS = 16;

    private final ClientContext context;
    private final EchoPhaseState phaseState;
    final List<EchoRecorder> recorders = new ArrayList<>();
    private final List<EchoConnection> connections = new ArrayList<>();
    private final @Nullable RandomMessage sharedMessage;
    private long pollCount; // this and the next field are read by another thread after the phase has ended
    private long usefulPollCount;

    EchoWorker(final ClientContext context, final EchoPhaseState phaseState) {
        this.context = context;
        this.phaseState = phaseState;
        // Contention is bounded by the CPU count; double it for threads that are preempted while recording.
        final int stripeCount = Math.min(MAX_RECORDERS, 2 * Runtime.getRuntime().availableProcessors());
        for (int i = 0; i < (context.usesInternalThreads() ? stripeCount : 1); i++) {
            recorders.add(new EchoRecorder(context.usesInternalThreads() ? stripeCount : 1));
        }
        this.sharedMessage = context.usesInternalThreads()
                ? null
                : new RandomMessage(context.settings().messageBytes(), BenchmarkFrame.HEADER_BYTES);
    }

    /** Returns the number of responses in this phase. */
    long responseCount() {
        long responseCount = 0;
        for (int i = 0; i < recorders.size(); i++) {
            responseCount += recorders.get(i).responseCount();
        }
        return responseCount;
    }

    void growTo(final int connectionCount) {
        final int openCount = connections.size();
        while (connections.size() < connectionCount) {
            connections.add(new EchoConnection(
                    context, phaseState, recorders.get(connections.size() % recorders.size()), sharedMessage));
        }
        final List<EchoConnection> added = connections.subList(openCount, connections.size());
        LoadConnection.connectAll(added, DeliveryThread.LOOP);
        added.forEach(connection -> connection.controlChannel().setLossProbe(this::probeLoss));
    }

    void begin(final MessageCheck check) {
        recorders.forEach(EchoRecorder::reset);
        pollCount = 0;
        usefulPollCount = 0;
        LoadConnection.beginAll(connections, check, phaseState.phase);
    }

    /** Sends the first message on each connection; responses may arrive meanwhile. */
    void start() {
        for (int i = 0; i < connections.size(); i++) {
            connections.get(i).start();
            context.pollNodePeriodically(i + 1);
        }
    }

    /** Runs one duty cycle: polls for responses and checks for failures. */
    void doWork() {
        if (context.usesInternalThreads()) {
            final IdleTimer idleTimer = IdleTimer.ofCurrentThread();
            idleTimer.onWork(); // only the sleep is excluded
            idleTimer.idle(IdleKind.WAIT, SLEEP);
            firstControlChannel().onDutyCycle(responseCount());
        } else {
            pollCount++;
            PollLog.beforePoll();
            final int workCount = connections.size() == 1
                    ? firstControlChannel().connection().poll(POLL_LIMIT)
                    : context.node().poll(POLL_LIMIT);
            if (PollLog.afterPoll(workCount) > 0) {
                usefulPollCount++;
                firstControlChannel().onDutyCycle(responseCount());
            } else {
                firstControlChannel().idle(responseCount());
            }
        }
        for (int i = 0; i < recorders.size(); i++) {
            if (recorders.get(i).hasClosedConnection) {
                throw firstControlChannel().failure("one of " + connections.size() + " connections was closed");
            }
        }
    }

    /** Polls until the phase has ended and all responses have arrived. */
    void runPhase() {
        while (phaseState.isRunning) {
            doWork();
        }
        drain();
    }

    /** Waits for the outstanding responses. */
    void drain() {
        final long startNs = System.nanoTime();
        int drainedCount = 0;
        while (drainedCount < connections.size()) {
            if (!connections.get(drainedCount).isInFlight) {
                drainedCount++;
            } else {
                if (System.nanoTime() - startNs > context.settings().timeoutNs()) {
                    throw firstControlChannel()
                            .timeoutFailure("not all of " + connections.size()
                                    + " connections received their last response within "
                                    + TimeUnit.NANOSECONDS.toMillis(
                                            context.settings().timeoutNs()) + " ms");
                }
                doWork();
            }
        }
    }

    /** Probes only one stalled connection, because each probe of a server that hangs takes seconds. */
    private long probeLoss() {
        for (final EchoConnection connection : connections) {
            if (connection.isInFlight) {
                return connection.hasLostMessage() ? 1 : 0;
            }
        }
        return 0;
    }

    /** Returns the number of corrupt messages that the server received in this phase. */
    long serverCorruptCount() {
        return LoadConnection.requestProgress(connections).stream()
                .mapToLong(ServerProgress::corrupt)
                .sum();
    }

    /** Returns the fraction of this phase's polls that did work, or NaN. */
    double usefulPollFraction() {
        return pollCount == 0 || context.settings().guarantees().ioModel().blocksInPoll()
                ? Double.NaN
                : (double) usefulPollCount / pollCount;
    }

    void close() {
        connections.forEach(EchoConnection::close);
    }

    ControlChannel firstControlChannel() {
        return connections.get(0).controlChannel();
    }
}
