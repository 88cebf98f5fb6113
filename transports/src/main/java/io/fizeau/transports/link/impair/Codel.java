package io.fizeau.transports.link.impair;

/** The drop decisions of CoDel (RFC 8289, section 5), one for each packet that reaches the head of a queue. Not thread-safe. */
final class Codel {
    /** A dropping state that follows another within so many intervals resumes its drop rate. */
    private static final int RESUMING_INTERVALS = 16;

    private final long targetNs;
    private final long intervalNs;
    private boolean isAboveTarget;
    private long firstAboveNs;
    private boolean isDropping;
    private long dropNextNs;
    private int count;
    private int lastCount;

    Codel(final RateLimit.CodelSettings settings) {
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
        return isAboveTarget && nowNs - firstAboveNs >= intervalNs;
    }
}
