package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.core.error.TransportException;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * Tracks the responses that one delivering thread receives: on time, late, duplicate, reordered or corrupt. A tracker
 * covers every {@code stride}-th message.
 *
 * <p>One thread delivers responses, and a different control thread may open and close phases. The control thread calls
 * {@link #open} before any response of the phase can arrive. It reads the results after {@link #close()}, once the
 * delivering thread has handled a later message.
 */
public final class ResponseTracker {
    /** The maximum number of messages per phase and tracker. */
    public static final int MAX_MESSAGES = 1 << 27;

    private static final int INITIAL_BITSET_WORDS = 1 << 10;
    private static final VarHandle RESPONSE_COUNT = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "responseCount", VarHandle.class, ResponseTracker.class, long.class);

    final LatencyRecorder responseTimes = LatencyRecorder.withEpisodes();
    final LatencyRecorder serviceTimes = LatencyRecorder.withoutEpisodes();
    final LatencyRecorder flightTimes = LatencyRecorder.withoutEpisodes();

    final StandingQueue standingQueue = new StandingQueue();
    private final SendTimestampRing sendTimestamps;
    private final long stride;
    private final long[] nextExpectedSequences; // per connection; written by the delivering thread during a phase
    private final long deadlineNs;
    private long[] receivedBits = new long[INITIAL_BITSET_WORDS];

    private boolean isQueueInSendOrder; // written before the first phase
    private volatile boolean isOpen; // written by the thread that opens and closes phases

    // Written by the delivering thread during a phase, and by the opening thread between phases.
    private long responseCount;
    private long firstMissing;
    long lateCount;
    long duplicateCount;
    long reorderedCount;
    long corruptCount;

    /**
     * Creates a tracker.
     *
     * @param sender the sender of the messages.
     * @param stride the tracker sees one of this many consecutive messages; 1 if it sees all.
     * @param connectionCount the number of connections; reordering is detected per connection.
     */
    public ResponseTracker(final PacedSender sender, final int stride, final int connectionCount) {
        this.sendTimestamps = sender.sendTimestamps;
        this.deadlineNs = sender.deadlineNs;
        this.stride = stride;
        this.nextExpectedSequences = new long[connectionCount];
    }

    /**
     * Preallocates the state for a phase, so that the phase does not allocate.
     *
     * @param messages the maximum number of messages over all trackers.
     */
    public void reserve(final long messages) {
        final long bits = messages / stride + 1;
        if (bits > MAX_MESSAGES) {
            throw tooManyMessages();
        }
        final int words = (int) (bits >>> 6) + 1;
        if (words > receivedBits.length) {
            receivedBits = new long[words];
        }
    }

    /** Resets the tracker and starts a phase. Does not allocate. */
    public void open() {
        Arrays.fill(receivedBits, 0);
        responseTimes.reset();
        serviceTimes.reset();
        flightTimes.reset();
        standingQueue.reset();
        firstMissing = 0;
        lateCount = 0;
        duplicateCount = 0;
        reorderedCount = 0;
        corruptCount = 0;
        Arrays.fill(nextExpectedSequences, 0);
        RESPONSE_COUNT.setRelease(this, 0L);
        isOpen = true;
    }

    /** Ends the phase; later responses are not recorded. */
    public void close() {
        isOpen = false;
    }

    /** Returns whether a phase is open, so that responses are recorded. */
    public boolean isOpen() {
        return isOpen;
    }

    /**
     * Records a response of this phase. Called on the delivering thread's hot path.
     *
     * @param sequence the sequence number in the response.
     * @param intendedNs the intended send time in the response.
     * @param nowNs the current time on the sender's clock.
     * @return false if the response is corrupt or a duplicate, and therefore has no latency.
     */
    public boolean onResponse(final long sequence, final long intendedNs, final long nowNs) {
        return onResponse(
                nextExpectedSequences.length == 1 ? 0 : (int) (sequence % nextExpectedSequences.length),
                sequence,
                intendedNs,
                nowNs);
    }

    /** The same for connections that are not used round-robin. Their delivering threads may share a tracker with a stride of 1. */
    synchronized boolean onSharedResponse(
            final int connection, final long sequence, final long intendedNs, final long nowNs) {
        return onResponse(connection, sequence, intendedNs, nowNs);
    }

    /** Lets a response count for the standing queue only after all earlier ones, so that one fast connection cannot hide another's backlog. */
    void judgeQueueInSendOrder() {
        isQueueInSendOrder = true;
    }

    private boolean onResponse(final int connection, final long sequence, final long intendedNs, final long nowNs) {
        if (sequence < 0 || sequence >= sendTimestamps.next()) {
            corruptCount++; // never sent
            return false;
        }
        final long sentIntendedNs = sendTimestamps.intendedNs(sequence);
        final long sendStartNs = sendTimestamps.sendStartNs(sequence);
        final long sendEndNs = sendTimestamps.sendEndNs(sequence);
        final boolean hasTimestamps = sendTimestamps.isValid(sequence);
        if (hasTimestamps && sentIntendedNs != intendedNs) {
            corruptCount++;
            return false;
        }
        if (!markReceived(stride == 1 ? sequence : sequence / stride)) {
            duplicateCount++;
            return false;
        }
        checkOrder(connection, sequence);
        record(intendedNs, nowNs);
        if (hasTimestamps) {
            recordServiceAndFlight(sendStartNs, sendEndNs, nowNs);
        }
        RESPONSE_COUNT.setRelease(this, responseCount + 1);
        return true;
    }

    /** Counts a response with a wrong length, header or content. Called on the delivering thread. */
    public void onCorrupt() {
        if (isOpen) {
            corruptCount++;
        }
    }

    /** Returns the number of responses so far, on time or late. Thread-safe. */
    public long responseCount() {
        return (long) RESPONSE_COUNT.getAcquire(this);
    }

    /**
     * Returns the number of runs of consecutive messages without a response. Call it after {@link #close()}.
     *
     * @param acceptedCount the number of messages sent over all trackers.
     */
    long countMissingRuns(final long acceptedCount) {
        final long messages = acceptedCount / stride;
        long runs = 0;
        long previousBit = 1; // before the first message
        for (long firstIndex = 0; firstIndex < messages; firstIndex += Long.SIZE) {
            final int word = (int) (firstIndex >>> 6);
            final long wordBits = word < receivedBits.length ? receivedBits[word] : 0;
            final long validBitsMask = messages - firstIndex >= Long.SIZE ? -1L : (1L << (messages - firstIndex)) - 1;
            runs += Long.bitCount(~wordBits & (wordBits << 1 | previousBit) & validBitsMask);
            previousBit = wordBits >>> (Long.SIZE - 1);
        }
        return runs;
    }

    private boolean markReceived(final long index) {
        final int word = (int) (index >>> 6);
        if (word >= receivedBits.length) {
            grow(word);
        }
        final long[] words = receivedBits;
        final long wordBits = words[word];
        final long bit = 1L << index;
        words[word] = wordBits | bit;
        return (wordBits & bit) == 0;
    }

    private void record(final long intendedNs, final long nowNs) {
        final long responseNs = nowNs - intendedNs;
        // A connection that reorders, such as a pool of HTTP sockets, would split one pause into many episodes.
        if (nextExpectedSequences.length == 1 && reorderedCount == 0) {
            responseTimes.recordMessage(intendedNs, nowNs);
        } else {
            responseTimes.recordConcurrent(intendedNs, nowNs);
        }
        if (isQueueInSendOrder) {
            recordQueueInSendOrder(nowNs);
        } else {
            standingQueue.record(intendedNs, nowNs);
        }
        if (responseNs > deadlineNs) {
            lateCount++;
        }
    }

    /** A message that has left the ring is so late that the missing sample is right. */
    private void recordQueueInSendOrder(final long nowNs) {
        while (firstMissing >>> 6 < receivedBits.length
                && (receivedBits[(int) (firstMissing >>> 6)] & 1L << firstMissing) != 0) {
            final long intendedNs = sendTimestamps.intendedNs(firstMissing);
            if (sendTimestamps.isValid(firstMissing++)) {
                standingQueue.record(intendedNs, nowNs);
            }
        }
    }

    /** Records the service and flight times; requires that the send timestamps are still in the ring. */
    private void recordServiceAndFlight(final long sendStartNs, final long sendEndNs, final long nowNs) {
        serviceTimes.record(nowNs - sendStartNs);
        // If the response arrived before the send returned, the flight time is zero.
        flightTimes.record(sendEndNs == SendTimestampRing.PENDING ? 0 : nowNs - sendEndNs);
    }

    private void checkOrder(final int connectionIndex, final long sequence) {
        if (sequence < nextExpectedSequences[connectionIndex]) {
            reorderedCount++;
        } else {
            nextExpectedSequences[connectionIndex] = sequence + 1;
        }
    }

    private void grow(final int word) {
        if (word >= MAX_MESSAGES >>> 6) {
            throw tooManyMessages();
        }
        receivedBits = Arrays.copyOf(receivedBits, Math.max(word + 1, 2 * receivedBits.length));
    }

    private static TransportException tooManyMessages() {
        return TransportException.badRequest("an iteration may have at most " + MAX_MESSAGES
                + " messages per connection: reduce the iteration time or the rate");
    }
}
