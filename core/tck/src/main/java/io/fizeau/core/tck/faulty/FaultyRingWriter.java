package io.fizeau.core.tck.faulty;

import io.fizeau.core.settings.SendMode;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;

/** The producer side of a ring buffer, which injects the send faults. Used by the sending thread. */
final class FaultyRingWriter {
    /** The maximum message length, which is one eighth of the ring buffer's capacity. */
    static final int MAX_MESSAGE_BYTES = 8 << 10;

    private static final int MESSAGE_TYPE_ID = 1;
    private static final int FAULT_INTERVAL = 97;

    private final OneToOneRingBuffer ring;
    private final Fault fault;
    private final SendMode sendMode;
    private final UnsafeBuffer copy = new UnsafeBuffer(new byte[2 * MAX_MESSAGE_BYTES]);
    private final Queue<byte[]> overflow = new ArrayDeque<>();
    private int copyBytes = -1;
    private long count;

    FaultyRingWriter(final OneToOneRingBuffer ring, final Fault fault, final SendMode sendMode) {
        this.ring = ring;
        this.fault = fault;
        this.sendMode = sendMode;
    }

    /** Writes a message, or returns false if the ring buffer is full. */
    boolean write(final DirectBuffer buffer, final int offset, final int length, final boolean isInCallback) {
        final boolean injectsFault = (count + 1) % FAULT_INTERVAL == 0;
        final boolean isWritten = switch (fault) {
            case DROP -> injectsFault || put(buffer, offset, length);
            case DUPLICATE -> injectsFault ? putTwice(buffer, offset, length) : put(buffer, offset, length);
            case CORRUPT -> injectsFault ? putCorrupt(buffer, offset, length) : put(buffer, offset, length);
            case TRUNCATE -> put(buffer, offset, length > 1_000 ? length - 1 : length);
            case GROW_WITHOUT_BOUND -> putOrQueue(buffer, offset, length);
            case ALLOCATE -> putCopy(buffer, offset, length);
            case MERGE -> putOrMerge(buffer, offset, length, injectsFault);
            case REORDER -> putOrSwap(buffer, offset, length, injectsFault);
            case IGNORE_FLUSH -> putOrSwap(buffer, offset, length, sendMode == SendMode.BATCHED && !isInCallback);
            case SEND_IN_POLLS_ONLY, CLOSE_WITHOUT_FLUSH -> putOrSwap(buffer, offset, length, true);
            case SKIP_CALLBACK_FLUSH -> putOrSwap(buffer, offset, length, sendMode == SendMode.BATCHED && isInCallback);
            default -> put(buffer, offset, length);
        };
        count += isWritten ? 1 : 0;
        return isWritten;
    }

    /** Writes the held message if there is room. */
    void flushHeld() {
        putHeld();
    }

    private boolean put(final DirectBuffer buffer, final int offset, final int length) {
        return ring.write(MESSAGE_TYPE_ID, buffer, offset, length);
    }

    private boolean putTwice(final DirectBuffer buffer, final int offset, final int length) {
        final boolean isWritten = put(buffer, offset, length);
        if (isWritten) {
            put(buffer, offset, length);
        }
        return isWritten;
    }

    private boolean putCopy(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return put(new UnsafeBuffer(bytes), 0, length);
    }

    private boolean putCorrupt(final DirectBuffer buffer, final int offset, final int length) {
        copy.putBytes(0, buffer, offset, length);
        copy.putByte(length - 1, (byte) (copy.getByte(length - 1) + 1));
        return put(copy, 0, length);
    }

    // The held message is written after this one, or before it if this one is also to be held.
    private boolean putOrSwap(final DirectBuffer buffer, final int offset, final int length, final boolean holds) {
        if (holds) {
            return putHeld() && hold(buffer, offset, length);
        }
        if (!put(buffer, offset, length)) {
            return false;
        }
        putHeld();
        return true;
    }

    private boolean putOrMerge(final DirectBuffer buffer, final int offset, final int length, final boolean holds) {
        if (copyBytes >= 0) {
            copy.putBytes(copyBytes, buffer, offset, length);
            final boolean isWritten = put(copy, 0, Math.min(copyBytes + length, MAX_MESSAGE_BYTES));
            copyBytes = isWritten ? -1 : copyBytes;
            return isWritten;
        }
        return holds ? hold(buffer, offset, length) : put(buffer, offset, length);
    }

    private boolean hold(final DirectBuffer buffer, final int offset, final int length) {
        copy.putBytes(0, buffer, offset, length);
        copyBytes = length;
        return true;
    }

    private boolean putHeld() {
        if (copyBytes >= 0 && !put(copy, 0, copyBytes)) {
            return false;
        }
        copyBytes = -1;
        return true;
    }

    private boolean putOrQueue(final DirectBuffer buffer, final int offset, final int length) {
        while (!overflow.isEmpty()) {
            final byte[] first = overflow.peek();
            if (!put(new UnsafeBuffer(first), 0, first.length)) {
                break;
            }
            overflow.remove();
        }
        if (!overflow.isEmpty() || !put(buffer, offset, length)) {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            overflow.add(bytes);
        }
        return true;
    }
}
