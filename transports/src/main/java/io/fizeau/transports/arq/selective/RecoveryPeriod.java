package io.fizeau.transports.arq.selective;

/**
 * The recovery period of RFC 9002 section 7.3.2, which lasts from a window reduction until a datagram sent after the
 * reduction is acknowledged. Datagrams sent before the reduction neither reduce nor grow the window. This class also
 * tracks whether all losses that caused the reduction were spurious.
 */
final class RecoveryPeriod {
    private boolean hasStart;
    private long startNs;
    private boolean hasPreviousStart;
    private long previousStartNs;
    private boolean canUndo;
    private long lostBytes;

    /** Returns whether the send time precedes the last reduction. */
    boolean covers(final long sentNs) {
        return hasStart && sentNs - startNs <= 0;
    }

    /** Records a loss and returns whether it starts a new recovery period, which requires a window reduction. */
    boolean onLost(final long nowNs, final long bytes, final long latestSentNs) {
        if (covers(latestSentNs)) {
            if (isInLatestPeriod(latestSentNs)) {
                lostBytes += bytes;
            }
            return false;
        }
        hasPreviousStart = hasStart;
        previousStartNs = startNs;
        hasStart = true;
        startNs = nowNs;
        canUndo = true;
        lostBytes = bytes;
        return true;
    }

    /**
     * Records a spurious loss.
     *
     * @return true if all losses that caused the last reduction were spurious. The period is then cancelled, and the
     *     caller must undo the reduction.
     */
    boolean onSpuriousLoss(final long bytes, final long latestSentNs) {
        if (!canUndo || !isInLatestPeriod(latestSentNs)) {
            return false;
        }
        lostBytes -= bytes;
        if (lostBytes > 0) {
            return false;
        }
        canUndo = false;
        hasStart = hasPreviousStart;
        startNs = previousStartNs;
        return true;
    }

    /**
     * Ends the period on persistent congestion. The next loss starts a new one (RFC 9002 appendix B.8), and undo is
     * disabled.
     */
    void end() {
        hasStart = false;
        hasPreviousStart = false;
        canUndo = false;
    }

    private boolean isInLatestPeriod(final long sentNs) {
        return covers(sentNs) && !(hasPreviousStart && sentNs - previousStartNs <= 0);
    }
}
