package io.fizeau.core.tck.rig;

import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.util.Arrays;
import java.util.BitSet;
import org.agrona.DirectBuffer;

/**
 * Verifies the messages of one endpoint against the declared guarantees: intact, in order, exactly once, and
 * redelivered unchanged after RETRY. Used by the delivering thread.
 */
final class MessageVerifier {
    private final String name;
    private final ContractViolations violations;
    private final boolean isOrdered;
    private final boolean isReliable;
    private final TckMessages messages = new TckMessages();
    private final BitSet seen = new BitSet();
    private byte[] retried = new byte[64];
    private int retriedBytes = -1;
    private int run = -1;
    private long nextSequence;

    MessageVerifier(final String name, final Guarantees guarantees, final ContractViolations violations) {
        this.name = name;
        this.violations = violations;
        this.isOrdered = guarantees.has(Guarantee.ORDERED);
        this.isReliable = guarantees.has(Guarantee.RELIABLE);
    }

    /** Sets the expected run ID. By default, it is that of the first message. */
    void expectRun(final int expected) {
        this.run = expected;
    }

    /** Verifies a message, and returns false if it is a redelivery after RETRY. */
    boolean check(final DirectBuffer buffer, final int offset, final int length) {
        if (retriedBytes >= 0) {
            checkRedelivery(buffer, offset, length);
            return false;
        }
        if (!messages.isIntact(buffer, offset, length)) {
            violations.report(name + ": a message of " + length + " bytes is corrupt or incorrectly framed");
        } else if (TckMessages.isFramed(length)) {
            checkRun(BenchmarkFrame.runId(buffer, offset));
            checkSequence(BenchmarkFrame.sequence(buffer, offset));
        }
        return true;
    }

    /** Copies a message for which the handler is about to return RETRY. */
    void recordRetry(final DirectBuffer buffer, final int offset, final int length) {
        if (retried.length < length) {
            retried = new byte[length];
        }
        buffer.getBytes(offset, retried, 0, length);
        retriedBytes = length;
    }

    private void checkRedelivery(final DirectBuffer buffer, final int offset, final int length) {
        boolean isSame = length == retriedBytes;
        for (int i = 0; isSame && i < length; i++) {
            isSame = buffer.getByte(offset + i) == retried[i];
        }
        if (!isSame) {
            violations.report(name + ": after RETRY of a message of " + retriedBytes
                    + " bytes, a different message was delivered, of " + length + " bytes"
                    + (length == retriedBytes ? ", with different content" : ""));
        }
        retriedBytes = -1;
        if (retried.length > 1 << 20) {
            retried = Arrays.copyOf(retried, 64);
        }
    }

    private void checkRun(final int actual) {
        if (run < 0) {
            run = actual;
        } else if (run != actual) {
            violations.report(name + ": a message of connection " + actual + " arrived on connection " + run);
        }
    }

    private void checkSequence(final long sequence) {
        if (isOrdered && isReliable) {
            if (sequence != nextSequence) {
                violations.report(name + ": message " + sequence + " arrived instead of " + nextSequence + ""
                        + (sequence < nextSequence ? " (duplicated or reordered)" : " (lost or reordered)"));
            }
            nextSequence = sequence + 1;
        } else if (isOrdered) {
            if (sequence < nextSequence - 1) {
                violations.report(name + ": message " + sequence + " arrived after " + (nextSequence - 1));
            }
            nextSequence = Math.max(nextSequence, sequence + 1);
        } else if (isReliable) {
            if (seen.get((int) sequence)) {
                violations.report(name + ": message " + sequence + " was delivered twice");
            }
            seen.set((int) sequence);
        }
    }
}
