package io.fizeau.core.cluster;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * A cluster client with exactly-once semantics, for any {@link ClusterProtocol}. It numbers its commands, and retries each
 * with the same number until a response arrives or its deadline passes. The nodes' {@link ClientSessions} discard the
 * duplicates. Commands in flight may be executed in any order.
 *
 * <p>It retries at once when the leader or the connection changes. Over an unreliable channel, it also retries after a
 * retransmission timeout (RTO), which it computes as in RFC 6298, with Karn's rule and a minimum of 1 ms.
 *
 * <p>Not thread-safe. It never blocks, and allocates nothing per command once its buffers have grown.
 */
public final class ClusterClient implements AutoCloseable {
    /** The maximum distance between the sequence numbers of the commands in flight. */
    public static final int WINDOW = ClientSessions.WINDOW / 2;

    private static final long MIN_RTO_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long TIMER_INTERVAL_NS = MIN_RTO_NS / 4;

    private final PendingCommand[] window = new PendingCommand[WINDOW];
    private final CommandListener listener;
    private final LeaderChannel channel;
    private final long maxRtoNs;

    private long oldestSequence;
    /** The commands below this number have been sent in the current epoch. */
    private long unsentSequence;

    private long nextSequence;
    private long epoch;
    private long nowNs;
    private long lastTimerNs;
    private long smoothedRttNs;
    private long rttVariationNs;
    private long rtoNs;
    private long retryCount;

    /**
     * Opens a client.
     *
     * @param connector opens the channel, which this client closes, for the handler of its responses.
     * @param listener receives the outcomes during {@link #poll}, and must not call this client.
     */
    public ClusterClient(
            final ClusterConfig config,
            final Function<ResponseHandler, LeaderChannel> connector,
            final CommandListener listener) {
        Arrays.setAll(window, slot -> new PendingCommand());
        this.listener = listener;
        this.channel = connector.apply(this::onResponse);
        this.maxRtoNs = config.electionTimeoutNs();
        this.rtoNs = channel.isReliable() ? maxRtoNs : maxRtoNs / 10;
    }

    /** Returns whether {@link #submit} accepts a command. */
    public boolean hasCapacity() {
        return nextSequence - oldestSequence < WINDOW;
    }

    /** Returns whether every command has an outcome. */
    public boolean isIdle() {
        return oldestSequence == nextSequence;
    }

    /** Returns the sequence number of the next command. The first is 0. */
    public long nextSequence() {
        return nextSequence;
    }

    /**
     * Copies a command, which the next {@link #poll} sends if a leader is known.
     *
     * @param deadlineNs the time of its timeout, on the clock of {@link #poll}.
     * @throws IllegalStateException if the client has no capacity.
     */
    public void submit(final DirectBuffer command, final int offset, final int length, final long deadlineNs) {
        if (!hasCapacity()) {
            throw new IllegalStateException("the window of " + WINDOW + " commands is full");
        }
        final PendingCommand pending = pending(nextSequence++);
        pending.buffer.putBytes(0, command, offset, length);
        pending.length = length;
        pending.deadlineNs = deadlineNs;
        pending.sendCount = 0;
        pending.isPending = true;
    }

    /**
     * Sends and retries commands, and reports outcomes.
     *
     * @param timeNs the value of {@link System#nanoTime()}.
     * @return the work count; 0 if the caller may idle.
     */
    public int poll(final long timeNs) {
        nowNs = timeNs;
        final int sentCount = sendUnsent();
        final int workCount = sentCount + channel.poll(nowNs);
        if (channel.epoch() != epoch) {
            epoch = channel.epoch();
            unsentSequence = oldestSequence;
            return workCount + 1;
        }
        if (Math.abs(nowNs - lastTimerNs) >= TIMER_INTERVAL_NS) {
            lastTimerNs = nowNs;
            return workCount + runTimers();
        }
        return workCount;
    }

    /** Returns the ID of the presumed leader, or {@link LeaderChannel#NO_LEADER}. */
    public int leaderId() {
        return channel.leaderId();
    }

    /** Returns the number of transmissions after the first of each command. */
    public long retryCount() {
        return retryCount;
    }

    @Override
    public void close() {
        channel.close();
    }

    private int sendUnsent() {
        final long firstSequence = unsentSequence;
        while (unsentSequence < nextSequence && (!pending(unsentSequence).isPending || send(unsentSequence))) {
            unsentSequence++;
        }
        return (int) (unsentSequence - firstSequence);
    }

    private boolean send(final long sequence) {
        final PendingCommand pending = pending(sequence);
        if (!channel.send(sequence, pending.buffer, 0, pending.length)) {
            return false;
        }
        retryCount += pending.sendCount > 0 ? 1 : 0;
        pending.sendCount++;
        pending.sentNs = nowNs;
        return true;
    }

    private int runTimers() {
        int workCount = 0;
        boolean isOldestRetried = false;
        for (long sequence = oldestSequence; sequence < nextSequence; sequence++) {
            final PendingCommand pending = pending(sequence);
            if (pending.isPending && nowNs - pending.deadlineNs >= 0) {
                complete(pending);
                listener.onTimeout(sequence);
                workCount++;
            } else if (pending.isPending
                    && sequence < unsentSequence
                    && nowNs - pending.sentNs >= rtoNs
                    && send(sequence)) {
                isOldestRetried |= sequence == oldestSequence;
                workCount++;
            }
        }
        if (isOldestRetried) {
            rtoNs = Math.min(maxRtoNs, 2 * rtoNs);
        }
        return workCount;
    }

    private void onResponse(final long sequence, final DirectBuffer response, final int offset, final int length) {
        if (sequence < oldestSequence || sequence >= nextSequence || !pending(sequence).isPending) {
            return; // the response to a retry, or to a command that has timed out
        }
        final PendingCommand pending = pending(sequence);
        if (pending.sendCount == 1 && !channel.isReliable()) {
            updateRto(nowNs - pending.sentNs);
        }
        complete(pending);
        listener.onResponse(sequence, response, offset, length);
    }

    private void updateRto(final long rttNs) {
        if (smoothedRttNs == 0) {
            smoothedRttNs = rttNs;
            rttVariationNs = rttNs / 2;
        } else {
            rttVariationNs += (Math.abs(smoothedRttNs - rttNs) - rttVariationNs) / 4;
            smoothedRttNs += (rttNs - smoothedRttNs) / 8;
        }
        rtoNs = Math.min(maxRtoNs, smoothedRttNs + Math.max(MIN_RTO_NS, 4 * rttVariationNs));
    }

    private void complete(final PendingCommand pending) {
        pending.isPending = false;
        while (oldestSequence < nextSequence && !pending(oldestSequence).isPending) {
            oldestSequence++;
        }
        unsentSequence = Math.max(unsentSequence, oldestSequence);
    }

    private PendingCommand pending(final long sequence) {
        return window[(int) (sequence % WINDOW)];
    }

    /** A slot of the window. */
    private static final class PendingCommand {
        private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        private int length;
        private long deadlineNs;
        private long sentNs;
        private int sendCount;
        private boolean isPending;
    }
}
