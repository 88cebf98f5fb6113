package io.fizeau.validation.handwritten;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Writes and validates the messages of the hand-written loops. As in the suites, it checks the length and sequence number of every message,
 * and the full payload of the initial messages, which are sent before timing starts. Not thread-safe.
 */
final class HandWrittenFrames {
    /** The size of the length prefix over TCP, as in the TCP transports. */
    static final int PREFIX_BYTES = Integer.BYTES;

    /** The number of initial messages whose full payload is written and verified. */
    static final int VERIFIED_MESSAGES = 200;

    private final MessageContent content = new MessageContent();
    private final int messageBytes;

    HandWrittenFrames(final int messageBytes) {
        this.messageBytes = messageBytes;
    }

    void write(final MutableDirectBuffer buffer, final int offset, final long sequence) {
        BenchmarkFrame.writeHeader(buffer, offset, 0, 0, sequence, 0, messageBytes);
        if (sequence < VERIFIED_MESSAGES) {
            content.fill(buffer, offset);
        }
    }

    void validate(final DirectBuffer buffer, final int offset, final int length, final long sequence) {
        if (length != messageBytes
                || BenchmarkFrame.messageBytes(buffer, offset) != length
                || BenchmarkFrame.sequence(buffer, offset) != sequence
                || (sequence < VERIFIED_MESSAGES && !content.isIntact(buffer, offset, length))) {
            throw invalidMessage(length, sequence);
        }
    }

    private TransportException invalidMessage(final int length, final long sequence) {
        return new TransportException(
                RecoveryAction.FAIL_BENCHMARK,
                "invalid message: received " + length + " bytes, expected message " + sequence + " with " + messageBytes
                        + " bytes");
    }
}
