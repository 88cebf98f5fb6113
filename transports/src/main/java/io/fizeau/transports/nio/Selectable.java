package io.fizeau.transports.nio;

import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import org.jspecify.annotations.Nullable;

/**
 * The attachment of a selection key. It is served from the ready queue, which ensures fairness and keeps callbacks
 * out of the select call.
 */
interface Selectable {
    /**
     * Handles readiness and returns the work count. Called by the polling thread.
     *
     * @param limit the maximum number of messages to deliver, at least 1.
     */
    int serve(int limit);

    /** Marks this channel as queued. Returns false if it was already queued. */
    boolean markQueued();

    /** Clears the queued mark. */
    void clearQueued();

    /** Sets or clears an interest op. Thread-safe; does nothing before registration. */
    static void setInterest(final @Nullable SelectionKey key, final int interestOp, final boolean isEnabled) {
        if (key == null) {
            return;
        }
        try {
            if (isEnabled) {
                key.interestOpsOr(interestOp);
            } else {
                key.interestOpsAnd(~interestOp);
            }
        } catch (final CancelledKeyException | ClosedSelectorException e) {
            return; // closed concurrently
        }
    }
}
