package io.fizeau.transports.link.impair;

/**
 * The drop decisions of CoDel (RFC 8289, section 5), one for each packet that reaches the head of a queue. Not thread-safe.
 *
 * <p>In exact time, an interval is a fixed number of packets. Each cycle of a TCP flow would then lose the packet at the same position,
 * and another flow all or none of its share (Floyd and Jacobson, "On Traffic Phase Effects in Packet-Switched Gateways", 1992). So each
 * dropping state after the first begins up to one frame's serialisation time early or late, as a real timer's jitter would have it.
 */
final class Codel {
    /** A dropping state that follows another within so many intervals resumes its drop rate. */
    private static final int RESUMING_INTERVALS = 16;

    private static final int MIN_JITTERS_PER_INTERVAL = 10;

    private final long targetNs;
    private final long intervalNs;
    private final long maxJitterNs;
    private final long jitterStream;
    private long droppingStateCount;
    private long jitterNs;
    private boolean isAboveTarget;
    private long firstAboveNs;
    private boolean isDropping;
    private long dropNextNs;
    private int count;
    private int lastCount;

    Codel(final RateLimit.CodelSettings settings, final long frameNs, final long seed) {
        this.maxJitterNs = Math.min(frameNs, settings.intervalNs() / MIN_JITTERS_PER_INTERVAL);
        this.jitterStream = RandomStreams.stream(seed, RandomStreams.CODEL);
        this.targetNs = settings.targetNs();
        this.intervalNs = settings.intervalNs();
    }

    /** Returns whether to drop a packet, given its time in the queue and the bytes behind it. */
    boolean shouldDrop(final long nowNs, final long sojournNs, final long backlogBytes) {
        if (!hasStandingQueue(nowNs, sojournNs, backlogBytes)) {
            isDropping = false;
            return false;
        }
        if (!isDropping) {
            final int delta = count - lastCount;
            isDropping = true;
            count = delta > 1 && nowNs - dropNextNs < RESUMING_INTERVALS * intervalNs ? delta : 1;
            lastCount = count;
            dropNextNs = nowNs;
            jitterNs = RandomStreams.nextLong(2 * maxJitterNs + 1, jitterStream, droppingStateCount++) - maxJitterNs;
        } else if (nowNs - dropNextNs >= 0) {
            count++;
        } else {
            return false;
        }
        dropNextNs += (long) (intervalNs / Math.sqrt(count));
        return true;
    }

    private boolean hasStandingQueue(final long nowNs, final long sojournNs, final long backlogBytes) {
        if (!isAboveTarget) {
            firstAboveNs = nowNs;
        }
        isAboveTarget = sojournNs >= targetNs && backlogBytes > RateSchedule.FRAME_BYTES;
        return isAboveTarget && (isDropping || nowNs - firstAboveNs >= intervalNs + jitterNs);
    }
}
