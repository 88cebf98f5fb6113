package io.fizeau.core.poll;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The waits of one thread. A wait lasts from the start of an empty poll to the start of the next useful poll. Only that
 * thread logs polls; any thread may call the other methods. Times are values of {@link System#nanoTime()}.
 */
final class WaitLog {
    /** A shorter wait contains no sample, because taking a sample interrupts the thread for longer. */
    static final long MIN_WAIT_NS = 500;

    /** A thread that does not poll for this long has left its polling loop. */
    static final long MAX_POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final int TIMES_PER_CHUNK = 8 << 10;
    private static final int MAX_CHUNKS = 2 << 10;
    private static final long NOT_WAITING = Long.MAX_VALUE;

    /** The start and end of each wait, ascending. Off-heap, so that they do not count as allocation. */
    private final List<LongBuffer> chunks = new ArrayList<>();

    private final AtomicLong pollStartNs;
    private final AtomicLong waitStartNs = new AtomicLong(NOT_WAITING);
    private int timeCount; // guarded by this
    private boolean isComplete = true; // guarded by this

    WaitLog(final long nowNs) {
        pollStartNs = new AtomicLong(nowNs);
    }

    void beforePoll(final long nowNs) {
        if (nowNs - pollStartNs.getPlain() > MAX_POLL_INTERVAL_NS) {
            endWait();
        }
        pollStartNs.lazySet(nowNs);
    }

    void afterPoll(final int workCount) {
        if (workCount > 0) {
            endWait();
        } else if (waitStartNs.getPlain() == NOT_WAITING) {
            waitStartNs.lazySet(pollStartNs.getPlain());
        }
    }

    private void endWait() {
        final long startNs = waitStartNs.getPlain();
        if (startNs != NOT_WAITING) {
            if (pollStartNs.getPlain() - startNs >= MIN_WAIT_NS) {
                add(startNs, pollStartNs.getPlain());
            }
            waitStartNs.lazySet(NOT_WAITING);
        }
    }

    private synchronized void add(final long startNs, final long endNs) {
        if (timeCount == chunks.size() * TIMES_PER_CHUNK) {
            if (chunks.size() == MAX_CHUNKS) {
                isComplete = false;
                return;
            }
            chunks.add(ByteBuffer.allocateDirect(TIMES_PER_CHUNK * Long.BYTES)
                    .order(ByteOrder.nativeOrder())
                    .asLongBuffer());
        }
        final int offset = timeCount % TIMES_PER_CHUNK;
        chunks.get(timeCount / TIMES_PER_CHUNK).put(offset, startNs).put(offset + 1, endNs);
        timeCount += 2;
    }

    synchronized void clear() {
        timeCount = 0;
        isComplete = true;
    }

    synchronized boolean isComplete() {
        return isComplete;
    }

    synchronized boolean contains(final long timeNs) {
        if (waitStartNs.get() <= timeNs && timeNs < pollStartNs.get()) {
            return true;
        }
        int low = 0;
        int high = timeCount;
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (chunks.get(middle / TIMES_PER_CHUNK).get(middle % TIMES_PER_CHUNK) <= timeNs) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        // An odd number of earlier times means that the last one is a start.
        return low % 2 == 1;
    }
}
