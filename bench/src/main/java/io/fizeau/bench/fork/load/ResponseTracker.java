package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.common.latency.SlowestMessages;
import io.fizeau.bench.common.stall.MessageLog;
import io.fizeau.core.error.TransportException;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * Tracks the responses that one delivering thread receives: on time, late, duplicate, reordered or corrupt. It covers
 * every {@code stride}-th message.
 *
 * <p>One thread delivers; another may open and close phases. That thread calls {@link #open} before any response of the
 * phase can arrive. It reads the results after {@link #close()}, once the delivering thread has handled a later
 * message.
 */
public final class ResponseTracker {
    /** The max number of messages per phase and tracker. */
    public static final int MAX_MESSAGES = 1 << 27;

    private static final int INITIAL_BITSET_WORDS = 1 << 10;
    private static final VarHandle RESPONSE_COUNT = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "responseCount", VarHandle.class, ResponseTracker.class, long.class);

    final LatencyRecorder response = LatencyRecorder.withEpisodes();
    final LatencyRecorder service = LatencyRecorder.withoutEpisodes();
    final LatencyRecorder flight = LatencyRecorder.withoutEpisodes();
    final SlowestMessages slowest = new SlowestMessages();
    private final MessageLog messageLog;

    private final SendTimestampRing sendTimestamps;
    private final long stride;
    private final long[] nextExpected; // per connection; written by the delivering thread during a phase
    private final long deadlineNs;
    private long[] receivedBits = new long[INITIAL_BITSET_WORDS];

    private volatile boolean isOpen; // written by the thread that opens and closes phases

    // Written by the delivering thread during a phase, and by the opening thread between phases.
    private long responseCount;
    long late;
    long duplicated;
    long reordered;
    long corrupt;

    /**
     * Creates a tracker.
     *
     * @param sender the sender of the messages.
     * @param stride the tracker sees one of this many consecutive messages; 1 if it sees all.
     * @param connections the number of round-robin connections; reordering is detected per connection.
     */
    public ResponseTracker(final PacedSender sender, final int stride, final int connections) {
        this.sendTimestamps = sender.sendTimestamps;
        this.messageLog = sender.messageLog;
        this.deadlineNs = sender.deadlineNs;
        this.stride = stride;
        this.nextExpected = new long[connections];
    }

    /**
     * Preallocates the state for a phase, so that the phase does not allocate.
     *
     * @param messages the max number of messages over all trackers.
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
        response.reset();
        service.reset();
        flight.reset();
        slowest.reset();
        late = 0;
        duplicated = 0;
        reordered = 0;
        corrupt = 0;
        Arrays.fill(nextExpected, 0);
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
     */
    public void onResponse(final long sequence, final long intendedNs, final long nowNs) {
        if (sequence < 0 || sequence >= sendTimestamps.next()) {
            corrupt++; // never sent
            return;
        }
        final long sentIntendedNs = sendTimestamps.intendedNs(sequence);
        final long sendStartNs = sendTimestamps.sendStartNs(sequence);
        final long sendEndNs = sendTimestamps.sendEndNs(sequence);
        final boolean hasTimestamps = sendTimestamps.isValid(sequence);
        if (hasTimestamps && sentIntendedNs != intendedNs) {
            corrupt++;
            return;
        }
        if (!markReceived(stride == 1 ? sequence : sequence / stride)) {
            duplicated++;
            return;
        }
        checkOrder(sequence);
        record(intendedNs, nowNs);
        messageLog.onResponse(sequence, nowNs);
        if (hasTimestamps) {
            recordServiceAndFlight(sendStartNs, sendEndNs, nowNs);
        }
        RESPONSE_COUNT.setRelease(this, responseCount + 1);
    }

    /** Counts a response with a wrong length, header or content. Called on the delivering thread. */
    public void onCorrupt() {
        if (isOpen) {
            corrupt++;
        }
    }

    /** Returns the number of responses so far, on time or late. Thread-safe. */
    public long responseCount() {
        return (long) RESPONSE_COUNT.getAcquire(this);
    }

    /**
     * Returns the number of runs of consecutive messages without a response. Call it after {@link #close()}.
     *
     * @param accepted the number of messages sent over all trackers.
     */
    long missingRuns(final long accepted) {
        final long messages = accepted / stride;
        long runs = 0;
        long previousBit = 1; // before the first message
        for (long first = 0; first < messages; first += Long.SIZE) {
            final int word = (int) (first >>> 6);
            final long wordBits = word < receivedBits.length ? receivedBits[word] : 0;
            final long inPhase = messages - first >= Long.SIZE ? -1L : (1L << (messages - first)) - 1;
            runs += Long.bitCount(~wordBits & (wordBits << 1 | previousBit) & inPhase);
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
        if (nextExpected.length == 1) {
            response.record(responseNs);
        } else {
            response.recordConcurrent(intendedNs, nowNs);
        }
        if (responseNs > deadlineNs) {
            late++;
        }
        slowest.record(responseNs, intendedNs);
    }

    /** Records the service and flight times; requires that the send timestamps are still in the ring. */
    private void recordServiceAndFlight(final long sendStartNs, final long sendEndNs, final long nowNs) {
        service.record(nowNs - sendStartNs);
        // If the response arrived before the send returned, the flight time is zero.
        flight.record(sendEndNs == SendTimestampRing.PENDING ? 0 : nowNs - sendEndNs);
    }

    private void checkOrder(final long sequence) {
        final int connection = nextExpected.length == 1 ? 0 : (int) (sequence % nextExpected.length);
        if (sequence < nextExpected[connection]) {
            reordered++;
        } else {
            nextExpected[connection] = sequence + 1;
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
                + " messages per connection: reduce the iteration time (-r) or the rate");
    }
}
