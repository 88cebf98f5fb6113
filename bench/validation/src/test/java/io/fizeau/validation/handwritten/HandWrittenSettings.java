package io.fizeau.validation.handwritten;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.settings.SendMode;

/**
 * The settings shared by the client and server of a hand-written loop.
 *
 * @param type the hand-written loop.
 * @param isOneWay whether the server counts and acknowledges messages instead of echoing them.
 * @param sendMode the send mode, if one-way.
 * @param messageBytes the length of each message, header included.
 */
record HandWrittenSettings(HandWrittenType type, boolean isOneWay, SendMode sendMode, int messageBytes) {
    /**
     * The window limit, the same as in the suites. It is large enough to keep the receiver busy while a credit is in
     * flight.
     */
    private static final int MAX_WINDOW_BYTES = 4 << 20;

    private static final int MIN_WINDOW_MESSAGES = 64;
    private static final int MAX_WINDOW_MESSAGES = 64 << 10;
    private static final int MAX_MESSAGE_BYTES = 64 << 10;

    /** At a few hundred thousand msg/s, credits are needed more often than once per quarter window. */
    private static final int CREDITS_PER_WINDOW_UNBATCHED = 256;

    private static final int CREDITS_PER_WINDOW = 4;

    HandWrittenSettings {
        final int maxBytes =
                type.isAeron() ? Math.min(MAX_MESSAGE_BYTES, type.maxPayloadBytes(isOneWay)) : MAX_MESSAGE_BYTES;
        if (messageBytes < BenchmarkFrame.HEADER_BYTES || messageBytes > maxBytes) {
            throw TransportException.badRequest("messageBytes=" + messageBytes + " must be from "
                    + BenchmarkFrame.HEADER_BYTES + " (the header) to " + maxBytes + " for the hand-written loop "
                    + type.label());
        }
        if (isOneWay && type == HandWrittenType.TCP_BLOCKING) {
            throw TransportException.badRequest(
                    "loop=" + type.label() + " has no one-way loop: use tcp-nio, aeron-udp or aeron-ipc");
        }
    }

    /** Returns the maximum number of unacknowledged messages. */
    int windowSize() {
        return Math.max(MIN_WINDOW_MESSAGES, Math.min(MAX_WINDOW_MESSAGES, MAX_WINDOW_BYTES / messageBytes));
    }

    /** Returns the number of messages after which the server sends a cumulative acknowledgement. */
    int creditInterval() {
        // IPC publishes each message immediately and cheaply, so batching makes no difference.
        final boolean isUnbatched = sendMode == SendMode.EACH && type != HandWrittenType.AERON_IPC;
        return Math.max(1, windowSize() / (isUnbatched ? CREDITS_PER_WINDOW_UNBATCHED : CREDITS_PER_WINDOW));
    }

    /**
     * Returns the number of messages per flush: 1 if unbatched, otherwise the batch size, limited to the window.
     */
    int burstSize(final int batchSize) {
        return sendMode == SendMode.EACH ? 1 : Math.min(batchSize, windowSize());
    }
}
