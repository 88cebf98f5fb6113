package io.fizeau.studies.scale.connections;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.PhaseCounts;
import io.fizeau.bench.protocol.DeliveryCounts;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A closed-loop load over many connections to one server, each with one message in flight. It measures throughput and
 * latency for that number of concurrent clients.
 *
 * <p>If the transport is caller-driven, each client thread has its own node and a subset of the connections; the
 * calling thread is the first client thread. Otherwise the transport's internal threads receive each response and send
 * the next message.
 */
public final class MultiConnectionEchoLoad implements AutoCloseable {
    /** The messages per connection before and after those that are recorded. */
    private static final int UNRECORDED_MESSAGES = 2;

    private final EchoPhaseState phaseState = new EchoPhaseState();
    private final List<EchoWorker> workers = new ArrayList<>();
    private final List<ExecutorService> executors = new ArrayList<>();
    private final List<Future<?>> workerFutures = new ArrayList<>();
    private int connectionCount;
    private int phase;
    private long earlyResponseCount; // responses that arrived before start() returned
    private long targetCount;
    private long arrivedCount; // as last read, so that a surplus is consumed without reading other threads' counters

    /**
     * Opens one connection per client thread.
     *
     * @param contexts one context per client thread, each with its own node; the first belongs to the calling thread.
     * @param threadFactory the factory of the other client threads.
     * @throws TransportException if a connection times out, or the transport does not support this load.
     */
    public MultiConnectionEchoLoad(final List<ClientContext> contexts, final ThreadFactory threadFactory) {
        for (final ClientContext context : contexts) {
            context.checkMultiConnectionSupport();
            workers.add(new EchoWorker(context, phaseState));
        }
        for (int i = 1; i < workers.size(); i++) {
            executors.add(Executors.newSingleThreadExecutor(threadFactory));
        }
        try {
            growTo(workers.size());
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /**
     * Opens more connections. Call it between phases.
     *
     * @param count the total number of connections to reach; a lower number does not close any.
     * @throws TransportException if a connection times out.
     */
    public void growTo(final int count) {
        if (count < workers.size()) {
            throw TransportException.badRequest("connections=" + count + " must be at least clientThreads="
                    + workers.size() + ": each thread needs a connection");
        }
        final int workerCount = workers.size();
        runOnAllWorkers(worker -> worker.growTo((count - workers.indexOf(worker) + workerCount - 1) / workerCount));
        connectionCount = Math.max(connectionCount, count);
    }

    /** Returns the number of connections. */
    public int connectionCount() {
        return connectionCount;
    }

    /**
     * Starts a phase, and blocks for one control round trip.
     *
     * @param check how client and server validate each message.
     * @throws TransportException if the server does not respond.
     */
    public void begin(final MessageCheck check) {
        begin(check, Long.MAX_VALUE);
    }

    private void begin(final MessageCheck check, final long maxMessagesPerConnection) {
        phaseState.start(++phase, check, maxMessagesPerConnection);
        targetCount = 0;
        arrivedCount = 0;
        earlyResponseCount = 0;
        runOnAllWorkers(worker -> worker.begin(check));
    }

    /**
     * Sends the first message on each connection. Responses that arrive meanwhile are recorded, but do not count
     * towards {@link #advance}.
     */
    public void start() {
        for (int i = 0; i < executors.size(); i++) {
            final EchoWorker worker = workers.get(i + 1);
            workerFutures.add(executors.get(i).submit(() -> {
                worker.start();
                worker.runPhase();
            }));
        }
        workers.get(0).start();
        restartCount();
    }

    /** Like {@link #start}, but blocks until all connections are busy. Earlier messages meet shorter queues, and are not recorded. */
    void startWithLeadIn() {
        phaseState.isRecording = false;
        start();
        // Over a link, responses come in bursts. An iteration ends with the first response of a burst, so it starts
        // with one too.
        advance((long) UNRECORDED_MESSAGES * connectionCount + 1);
        phaseState.isRecording = true;
    }

    /** Like {@link #finish}, but first keeps up the load while the last recorded messages are in flight. */
    void finishUnderLoad() {
        phaseState.isRecording = false;
        restartCount();
        advance((long) UNRECORDED_MESSAGES * connectionCount);
        finish();
    }

    private void restartCount() {
        earlyResponseCount = responseCount();
        arrivedCount = 0;
        targetCount = 0;
    }

    /**
     * Blocks until the given number of additional responses has arrived over all connections. Responses beyond that
     * number count towards the next call.
     *
     * @return the cumulative number of responses awaited in this phase.
     * @throws TransportException on a timeout, a closed connection or an exited server.
     */
    public long advance(final long messageCount) {
        targetCount += messageCount;
        while (arrivedCount < targetCount) {
            workers.get(0).doWork();
            arrivedCount = responseCount() - earlyResponseCount;
            for (int i = 0; i < workerFutures.size(); i++) {
                if (workerFutures.get(i).isDone()) {
                    await(workerFutures.get(i));
                }
            }
        }
        return targetCount;
    }

    /**
     * Stops sending, and drains the messages in flight. Between {@link #start} and the return of this method, the load
     * itself allocates only a few hundred bytes.
     *
     * @throws TransportException if a response times out.
     */
    public void finish() {
        phaseState.isRunning = false;
        workers.get(0).drain();
        workerFutures.forEach(MultiConnectionEchoLoad::await);
        workerFutures.clear();
    }

    /**
     * Fetches the server's counters, and returns the message counters of the phase. Call it after {@link #finish}.
     *
     * @throws TransportException if a message was corrupt or duplicated, or the server does not respond.
     */
    public PhaseCounts counts() {
        final AtomicLong serverCorruptCount = new AtomicLong();
        runOnAllWorkers(worker -> serverCorruptCount.addAndGet(worker.serverCorruptCount()));
        final long corruptCount = serverCorruptCount.get() + sum(recorder -> recorder.corruptCount);
        if (corruptCount > 0) {
            throw workers.get(0)
                    .firstControlChannel()
                    .deliveryFailure("the transport corrupts messages: " + corruptCount
                            + " had a wrong length or content at the client or the server, over " + connectionCount
                            + " connections");
        }
        // Every request has had its response, so any other response is a duplicate, or the echo of one.
        final long staleCount = sum(recorder -> recorder.staleCount);
        workers.get(0).firstControlChannel().checkDelivery(new DeliveryCounts(0, staleCount, 0));
        return new PhaseCounts(responseCount(), responseCount(), staleCount, 0);
    }

    /** Returns and resets the round-trip times of the phase. */
    public LatencyDistribution drainServiceTimes() {
        return EchoRecorder.drain(recorders());
    }

    /**
     * Runs a phase in which client and server verify the full payload.
     *
     * @param messageCount the number of messages per connection.
     * @throws TransportException on a corrupt message or a timeout.
     */
    public void verify(final int messageCount) {
        begin(MessageCheck.CONTENT, messageCount);
        runOnAllWorkers(worker -> {
            worker.start();
            worker.drain();
        });
        phaseState.isRunning = false;
        counts();
    }

    /**
     * Returns the fraction of the first client thread's polls that did work, or NaN if it does not poll or polls block.
     */
    public double usefulPollFraction() {
        return workers.get(0).usefulPollFraction();
    }

    /** Closes the connections and stops the client threads; the nodes stay open. */
    @Override
    public void close() {
        phaseState.isRunning = false;
        executors.forEach(ExecutorService::shutdownNow);
        workers.forEach(EchoWorker::close);
    }

    private List<EchoRecorder> recorders() {
        return workers.stream().flatMap(worker -> worker.recorders.stream()).toList();
    }

    private long sum(final Function<EchoRecorder, AtomicLong> counter) {
        return recorders().stream()
                .mapToLong(recorder -> counter.apply(recorder).get())
                .sum();
    }

    private long responseCount() {
        long responseCount = 0;
        for (int i = 0; i < workers.size(); i++) {
            responseCount += workers.get(i).responseCount();
        }
        return responseCount;
    }

    /** Runs a task for all workers in parallel, each on its own thread, and waits for them. */
    private void runOnAllWorkers(final Consumer<EchoWorker> task) {
        final List<Future<?>> futures = new ArrayList<>();
        for (int i = 0; i < executors.size(); i++) {
            final EchoWorker worker = workers.get(i + 1);
            futures.add(executors.get(i).submit(() -> task.accept(worker)));
        }
        task.accept(workers.get(0));
        futures.forEach(MultiConnectionEchoLoad::await);
    }

    private static void await(final Future<?> future) {
        try {
            future.get();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "interrupted while waiting for a client thread", e);
        } catch (final ExecutionException e) {
            final Throwable cause = e.getCause();
            throw cause instanceof TransportException transportException
                    ? transportException
                    : new TransportException(RecoveryAction.FAIL_BENCHMARK, "a client thread failed: " + cause, e);
        }
    }
}
