package io.fizeau.bench.fork.load;

import io.fizeau.core.transport.SendStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * A simulated FIFO single-server queue with a virtual clock, which advances only to the next event. It can stall, apply
 * back pressure, and charge a cost per send.
 */
final class VirtualServer implements PacedSink, NanoClock {
    private record Completion(long sequence, long intendedNs, long completionNs) {}

    private final LongUnaryOperator serviceNs;
    private final ArrayDeque<Completion> queue = new ArrayDeque<>();
    private final List<Long> completionNs = new ArrayList<>();
    private LongUnaryOperator startNs = LongUnaryOperator.identity();
    private int capacity = Integer.MAX_VALUE;
    private long sendCostNs;
    private long generatorPauseNs;
    private long nowNs;
    private long freeNs;
    private @Nullable ResponseTracker tracker;

    /**
     * Creates a server.
     *
     * @param serviceNs maps a sequence number to its service time.
     */
    VirtualServer(final LongUnaryOperator serviceNs) {
        this.serviceNs = serviceNs;
    }

    /** Sets the function that maps the earliest possible service start to the actual one. */
    VirtualServer startingAt(final LongUnaryOperator start) {
        startNs = start;
        return this;
    }

    VirtualServer withCapacity(final int messages) {
        capacity = messages;
        return this;
    }

    VirtualServer withSendCost(final long ns) {
        sendCostNs = ns;
        return this;
    }

    void deliverTo(final ResponseTracker responseTracker) {
        tracker = responseTracker;
    }

    /** Simulates a pause of the sending thread. */
    void pauseGenerator(final long ns) {
        generatorPauseNs += ns;
    }

    /** Returns the completion times in service order. */
    List<Long> completionNs() {
        return completionNs;
    }

    @Override
    public long nanoTime() {
        nowNs += generatorPauseNs;
        generatorPauseNs = 0;
        return nowNs;
    }

    @Override
    public SendStatus offer(final long sequence, final long intendedNs) {
        if (queue.size() >= capacity) {
            return SendStatus.BACK_PRESSURED;
        }
        nowNs += sendCostNs;
        final long serviceStartNs = startNs.applyAsLong(Math.max(nowNs, freeNs));
        freeNs = serviceStartNs + serviceNs.applyAsLong(sequence);
        queue.add(new Completion(sequence, intendedNs, freeNs));
        return SendStatus.ACCEPTED;
    }

    @Override
    public void onRejected(final SendStatus status) {
        final Completion first = queue.peek();
        if (first != null) {
            nowNs = Math.max(nowNs, first.completionNs());
        }
        poll();
    }

    @Override
    public void poll() {
        while (!queue.isEmpty() && queue.peek().completionNs() <= nowNs) {
            final Completion completion = queue.remove();
            completionNs.add(completion.completionNs());
            if (tracker != null) {
                tracker.onResponse(completion.sequence(), completion.intendedNs(), nowNs);
            }
        }
    }

    @Override
    public void idle(final long untilNs) {
        final Completion first = queue.peek();
        nowNs = Math.max(nowNs, first == null ? untilNs : Math.min(untilNs, first.completionNs()));
        poll();
    }
}
