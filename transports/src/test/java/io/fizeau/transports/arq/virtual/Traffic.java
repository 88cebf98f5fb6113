package io.fizeau.transports.arq.virtual;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.link.impair.BlackoutWindow;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The messages of one direction and the behaviour of their receiver.
 *
 * @param seed the seed of contents and lengths.
 * @param messages the number of messages.
 * @param maxMessageBytes the maximum message length.
 * @param burst the messages per burst.
 * @param burstIntervalNs the interval between bursts.
 * @param isResponder whether message i is sent from the handler of the peer's message i.
 * @param flushEvery the messages per flush. The end of a burst also flushes.
 * @param stalls the periods, relative to the open, in which the receiver rejects all messages.
 * @param rejectPpm the probability that the receiver rejects a message at other times.
 */
record Traffic(
        long seed,
        int messages,
        int maxMessageBytes,
        int burst,
        long burstIntervalNs,
        boolean isResponder,
        int flushEvery,
        List<BlackoutWindow> stalls,
        int rejectPpm) {
    private static final int SHAPES = 8;

    /** Returns the intended send time of a message, relative to the open. */
    long intendedSendNs(final int index) {
        return index / burst * burstIntervalNs;
    }

    /** Returns the length of a message, biased towards 0 and the maximum. */
    int length(final int index) {
        final long mixed = SplitMix64.mix(seed + index);
        final int shape = (int) (mixed >>> 1) % SHAPES;
        final int any = (int) Math.floorMod(mixed >>> 4, maxMessageBytes + 1L);
        return switch (shape) {
            case 0 -> 0;
            case 1 -> maxMessageBytes;
            case 2, 3, 4 -> any % (Math.min(maxMessageBytes, 12) + 1);
            default -> any;
        };
    }

    void write(final int index, final MutableDirectBuffer buffer, final int offset) {
        final int length = length(index);
        if (length < Integer.BYTES) {
            buffer.setMemory(offset, length, (byte) (seed + length));
            return;
        }
        buffer.putInt(offset, index);
        for (int at = Integer.BYTES; at < length; at++) {
            buffer.putByte(offset + at, content(index, at));
        }
    }

    /** Returns whether the bytes equal the message with the given index. */
    boolean isMessage(final int index, final DirectBuffer buffer, final int offset, final int length) {
        if (length != length(index)) {
            return false;
        }
        if (length < Integer.BYTES) {
            for (int at = 0; at < length; at++) {
                if (buffer.getByte(offset + at) != (byte) (seed + length)) {
                    return false;
                }
            }
            return true;
        }
        if (buffer.getInt(offset) != index) {
            return false;
        }
        for (int at = Integer.BYTES; at < length; at++) {
            if (buffer.getByte(offset + at) != content(index, at)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the bytes equal any of the first {@code count} messages. */
    boolean isAnyOf(final int count, final DirectBuffer buffer, final int offset, final int length) {
        if (length >= Integer.BYTES) {
            final int index = buffer.getInt(offset);
            return index >= 0 && index < count && isMessage(index, buffer, offset, length);
        }
        for (int index = 0; index < count; index++) {
            if (isMessage(index, buffer, offset, length)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the receiver is stalled at the given time. */
    boolean isStalled(final long sinceOpenNs) {
        for (int i = 0; i < stalls.size(); i++) {
            final BlackoutWindow stall = stalls.get(i);
            if (sinceOpenNs >= stall.startNs() && sinceOpenNs < stall.endNs()) {
                return true;
            }
        }
        return false;
    }

    private byte content(final int index, final int at) {
        return (byte) ((seed + index * 0x9e3779b97f4a7c15L) >>> (at & 31) ^ at * 31L);
    }
}
