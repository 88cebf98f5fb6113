package io.fizeau.transports.arq.nak;

import io.fizeau.transports.datagram.session.ArqCounters;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.SequenceNumbers;
import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Buffers recent segments and repair datagrams, and recovers missing segments from them. */
final class FecDecoder implements FecReceiveHook {
    private static final int MIN_BUFFERED_REPAIRS = 16;
    private static final int MAX_BUFFERED_REPAIRS = 128;
    private static final int SLOTS = FecOptions.MAX_SEGMENTS + FecOptions.MAX_REPAIRS;

    private final NakReceiver receiver;
    private final ArqCounters counters;
    private final BlockCode code = new BlockCode(FecOptions.MAX_SEGMENTS, FecOptions.MAX_REPAIRS);
    private final int payloadBytes;
    private final int slotBytes;
    private final UnsafeBuffer segmentCache; // length-prefixed segments
    private final long[] cachedSequences;
    private final int mask;
    private final Repair[] repairs; // ring buffer; the oldest is evicted
    private final UnsafeBuffer block;
    private final int[] lengths = new int[SLOTS];
    private int oldestRepair;
    private int usedRepairs;

    FecDecoder(
            final ProtocolEnvironment context,
            final int payloadBytes,
            final FecOptions options,
            final NakReceiver receiver) {
        final int window = context.settings().windowDatagrams();
        this.receiver = receiver;
        this.counters = context.counters();
        this.payloadBytes = payloadBytes;
        this.slotBytes = BlockCode.LENGTH_BYTES + payloadBytes;
        final int capacity = BitUtil.findNextPositivePowerOfTwo(Math.max(window, 2 * FecOptions.MAX_SEGMENTS));
        this.segmentCache = new UnsafeBuffer(new byte[Math.multiplyExact(capacity, slotBytes)]);
        this.cachedSequences = new long[capacity];
        this.mask = capacity - 1;
        final int repairsPerWindow = options.repairs() * (window / options.segments());
        this.repairs = new Repair[Math.max(MIN_BUFFERED_REPAIRS, Math.min(MAX_BUFFERED_REPAIRS, repairsPerWindow))];
        Arrays.setAll(repairs, slot -> new Repair(slotBytes));
        this.block = new UnsafeBuffer(new byte[SLOTS * slotBytes]);
    }

    /** The flags are the segment's index in its block. */
    @Override
    public void onSegment(
            final long sequence,
            final int flags,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {
        final int slot = (int) sequence & mask;
        cachedSequences[slot] = sequence;
        segmentCache.putBytes(
                slot * slotBytes, buffer, offset - BlockCode.LENGTH_BYTES, BlockCode.LENGTH_BYTES + length);
        final long first = sequence - flags;
        if (usedRepairs > 0) {
            final int segments = blockSize(first);
            if (segments > 0) {
                recover(first, segments, nowNs);
            }
        }
        // The repair datagrams of all earlier blocks have arrived by now or are lost.
        receiver.expediteNaks(first, nowNs);
    }

    /**
     * Returns the size of the block that starts at {@code first}, or 0 if none of its repairs is buffered. Discards
     * repairs of complete blocks.
     */
    private int blockSize(final long first) {
        int segments = 0;
        for (final Repair repair : repairs) {
            if (repair.first != Repair.NONE && repair.first + repair.segments <= receiver.nextExpected()) {
                discard(repair);
            } else if (repair.first == first && segments == 0) {
                segments = repair.segments;
            }
        }
        return segments;
    }

    private void discard(final Repair repair) {
        repair.first = Repair.NONE;
        usedRepairs--;
    }

    @Override
    public void onHeartbeat(final long end, final long nowNs) {
        receiver.expediteNaks(end, nowNs);
    }

    /** The flags are the repair row. */
    @Override
    public boolean onDatagram(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (!FecCodec.isValid(buffer, offset, length, payloadBytes)) {
            return false;
        }
        final int row = DatagramHeaderCodec.flags(buffer, offset);
        final int bodyOffset = offset + DatagramHeaderCodec.HEADER_BYTES;
        final long first =
                SequenceNumbers.read(buffer, bodyOffset + FecCodec.FIRST_SEQUENCE_OFFSET, receiver.nextExpected());
        final int segments = FecCodec.segments(buffer, bodyOffset);
        final long end = first + segments;
        if (end > receiver.credit()) {
            counters.outOfWindow++;
            return true;
        }
        if (isAnyMissing(first, end)) {
            bufferRepair(first, segments, row, buffer, offset + FecCodec.HEADROOM, length - FecCodec.HEADROOM);
            recover(first, segments, nowNs);
        }
        receiver.onSentUpTo(end, nowNs);
        receiver.expediteNaks(row == FecCodec.repairs(buffer, bodyOffset) - 1 ? end : first, nowNs);
        return true;
    }

    private boolean isAnyMissing(final long first, final long end) {
        long sequence = first;
        while (sequence < end && receiver.contains(sequence)) {
            sequence++;
        }
        return sequence < end;
    }

    private void bufferRepair(
            final long first,
            final int segments,
            final int row,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        for (final Repair repair : repairs) {
            if (repair.first == first && repair.row == row) {
                return;
            }
        }
        final Repair repair = repairs[oldestRepair];
        oldestRepair = (oldestRepair + 1) % repairs.length;
        if (repair.first == Repair.NONE) {
            usedRepairs++;
        }
        repair.first = first;
        repair.segments = segments;
        repair.row = row;
        repair.length = length;
        repair.parity.putBytes(0, buffer, offset, length);
    }

    private void recover(final long first, final int segments, final long nowNs) {
        if (!assembleBlock(first, segments)) {
            return;
        }
        for (final Repair repair : repairs) {
            if (repair.first == first) {
                discard(repair);
            }
        }
        if (!code.recover(block, 0, slotBytes, lengths, segments)) {
            return;
        }
        for (int index = 0; index < segments; index++) {
            final int slot = index * slotBytes;
            final int length = BlockCode.lengthAt(block, slot, lengths[index]);
            if (length > 0 && length <= payloadBytes) {
                receiver.onRecovered(first + index, block, slot + BlockCode.LENGTH_BYTES, length, nowNs);
            }
        }
    }

    /** Copies a block into the decode buffer and returns whether it can be decoded. */
    private boolean assembleBlock(final long first, final int segments) {
        Arrays.fill(lengths, BlockCode.MISSING);
        int missing = 0;
        for (int index = 0; index < segments; index++) {
            final long sequence = first + index;
            if (!receiver.contains(sequence)) {
                missing++;
            } else if (cachedSequences[(int) sequence & mask] != sequence) {
                return false;
            }
        }
        int rows = 0;
        for (final Repair repair : repairs) {
            rows += repair.belongsTo(first, segments) ? 1 : 0;
        }
        if (missing == 0 || rows < missing) {
            return false;
        }
        for (int index = 0; index < segments; index++) {
            final int from = ((int) (first + index) & mask) * slotBytes;
            if (receiver.contains(first + index)) {
                lengths[index] = BlockCode.LENGTH_BYTES + BlockCode.lengthAt(segmentCache, from, slotBytes);
                block.putBytes(index * slotBytes, segmentCache, from, lengths[index]);
            }
        }
        for (final Repair repair : repairs) {
            if (repair.belongsTo(first, segments)) {
                final int slot = FecOptions.MAX_SEGMENTS + repair.row;
                lengths[slot] = repair.length;
                block.putBytes(slot * slotBytes, repair.parity, 0, repair.length);
            }
        }
        return true;
    }

    /** A buffered repair datagram whose block cannot be decoded yet. */
    private static final class Repair {
        private static final long NONE = Long.MIN_VALUE;

        private final UnsafeBuffer parity;
        private long first = NONE; // first segment of its block
        private int segments;
        private int row;
        private int length;

        Repair(final int slotBytes) {
            parity = new UnsafeBuffer(new byte[slotBytes]);
        }

        boolean belongsTo(final long blockFirst, final int blockSegments) {
            return first == blockFirst && segments == blockSegments;
        }
    }
}
