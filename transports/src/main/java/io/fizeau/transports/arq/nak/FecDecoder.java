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
    private static final int SLOT_COUNT = FecOptions.MAX_SEGMENTS + FecOptions.MAX_REPAIRS;

    private final NakReceiver receiver;
    private final ArqCounters counters;
    private final BlockCode blockCode = new BlockCode(FecOptions.MAX_SEGMENTS, FecOptions.MAX_REPAIRS);
    private final int payloadBytes;
    private final int slotBytes;
    private final UnsafeBuffer segmentCache; // length-prefixed segments
    private final long[] cachedSequences;
    private final int mask;
    private final BufferedRepair[] repairs; // ring buffer; the oldest is evicted
    private final UnsafeBuffer block;
    private final int[] lengths = new int[SLOT_COUNT];
    private int oldestRepairIndex;
    private int bufferedRepairCount;

    FecDecoder(
            final ProtocolEnvironment environment,
            final int payloadBytes,
            final FecOptions options,
            final NakReceiver receiver) {
        final int window = environment.settings().windowDatagrams();
        this.receiver = receiver;
        this.counters = environment.counters();
        this.payloadBytes = payloadBytes;
        this.slotBytes = BlockCode.LENGTH_BYTES + payloadBytes;
        final int capacity = BitUtil.findNextPositivePowerOfTwo(Math.max(window, 2 * FecOptions.MAX_SEGMENTS));
        this.segmentCache = new UnsafeBuffer(new byte[Math.multiplyExact(capacity, slotBytes)]);
        this.cachedSequences = new long[capacity];
        this.mask = capacity - 1;
        final int repairsPerWindow = options.repairs() * (window / options.segments());
        this.repairs =
                new BufferedRepair[Math.max(MIN_BUFFERED_REPAIRS, Math.min(MAX_BUFFERED_REPAIRS, repairsPerWindow))];
        Arrays.setAll(repairs, slot -> new BufferedRepair(slotBytes));
        this.block = new UnsafeBuffer(new byte[SLOT_COUNT * slotBytes]);
    }

    /** Caches a segment and tries to decode its block. The flags hold the segment's index in its block. */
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
        if (bufferedRepairCount > 0) {
            final int segmentCount = blockSize(first);
            if (segmentCount > 0) {
                recover(first, segmentCount, nowNs);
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
        int segmentCount = 0;
        for (final BufferedRepair repair : repairs) {
            if (repair.first != BufferedRepair.NONE && repair.first + repair.segmentCount <= receiver.nextExpected()) {
                discard(repair);
            } else if (repair.first == first && segmentCount == 0) {
                segmentCount = repair.segmentCount;
            }
        }
        return segmentCount;
    }

    private void discard(final BufferedRepair repair) {
        repair.first = BufferedRepair.NONE;
        bufferedRepairCount--;
    }

    @Override
    public void onHeartbeat(final long end, final long nowNs) {
        receiver.expediteNaks(end, nowNs);
    }

    /** Handles a repair datagram. The datagram's flags hold the repair row. */
    @Override
    public boolean onDatagram(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (!FecCodec.isValid(buffer, offset, length, payloadBytes)) {
            return false;
        }
        final int row = DatagramHeaderCodec.flags(buffer, offset);
        final int bodyOffset = offset + DatagramHeaderCodec.HEADER_BYTES;
        final long first =
                SequenceNumbers.read(buffer, bodyOffset + FecCodec.FIRST_SEQUENCE_OFFSET, receiver.nextExpected());
        final int segmentCount = FecCodec.segmentCount(buffer, bodyOffset);
        final long end = first + segmentCount;
        if (end > receiver.credit()) {
            counters.outOfWindow++;
            return true;
        }
        if (isAnyMissing(first, end)) {
            bufferRepair(
                    first,
                    segmentCount,
                    row,
                    buffer,
                    offset + FecCodec.REPAIR_HEADER_BYTES,
                    length - FecCodec.REPAIR_HEADER_BYTES);
            recover(first, segmentCount, nowNs);
        }
        receiver.onSentUpTo(end, nowNs);
        receiver.expediteNaks(row == FecCodec.repairCount(buffer, bodyOffset) - 1 ? end : first, nowNs);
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
            final int segmentCount,
            final int row,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        for (final BufferedRepair repair : repairs) {
            if (repair.first == first && repair.row == row) {
                return;
            }
        }
        final BufferedRepair repair = repairs[oldestRepairIndex];
        oldestRepairIndex = (oldestRepairIndex + 1) % repairs.length;
        if (repair.first == BufferedRepair.NONE) {
            bufferedRepairCount++;
        }
        repair.first = first;
        repair.segmentCount = segmentCount;
        repair.row = row;
        repair.length = length;
        repair.parity.putBytes(0, buffer, offset, length);
    }

    private void recover(final long first, final int segmentCount, final long nowNs) {
        if (!assembleBlock(first, segmentCount)) {
            return;
        }
        for (final BufferedRepair repair : repairs) {
            if (repair.first == first) {
                discard(repair);
            }
        }
        if (!blockCode.recover(block, 0, slotBytes, lengths, segmentCount)) {
            return;
        }
        for (int index = 0; index < segmentCount; index++) {
            final int slotOffset = index * slotBytes;
            final int length = BlockCode.lengthAt(block, slotOffset, lengths[index]);
            if (length > 0 && length <= payloadBytes) {
                receiver.onRecovered(first + index, block, slotOffset + BlockCode.LENGTH_BYTES, length, nowNs);
            }
        }
    }

    /** Copies a block into the decode buffer and returns whether it can be decoded. */
    private boolean assembleBlock(final long first, final int segmentCount) {
        Arrays.fill(lengths, BlockCode.MISSING);
        int missingCount = 0;
        for (int index = 0; index < segmentCount; index++) {
            final long sequence = first + index;
            if (!receiver.contains(sequence)) {
                missingCount++;
            } else if (cachedSequences[(int) sequence & mask] != sequence) {
                return false;
            }
        }
        int repairCount = 0;
        for (final BufferedRepair repair : repairs) {
            repairCount += repair.belongsTo(first, segmentCount) ? 1 : 0;
        }
        if (missingCount == 0 || repairCount < missingCount) {
            return false;
        }
        for (int index = 0; index < segmentCount; index++) {
            final int from = ((int) (first + index) & mask) * slotBytes;
            if (receiver.contains(first + index)) {
                lengths[index] = BlockCode.LENGTH_BYTES + BlockCode.lengthAt(segmentCache, from, slotBytes);
                block.putBytes(index * slotBytes, segmentCache, from, lengths[index]);
            }
        }
        for (final BufferedRepair repair : repairs) {
            if (repair.belongsTo(first, segmentCount)) {
                final int slot = FecOptions.MAX_SEGMENTS + repair.row;
                lengths[slot] = repair.length;
                block.putBytes(slot * slotBytes, repair.parity, 0, repair.length);
            }
        }
        return true;
    }

    /** A buffered repair datagram whose block cannot be decoded yet. */
    private static final class BufferedRepair {
        private static final long NONE = Long.MIN_VALUE;

        private final UnsafeBuffer parity;
        private long first = NONE; // first segment of its block
        private int segmentCount;
        private int row;
        private int length;

        BufferedRepair(final int slotBytes) {
            parity = new UnsafeBuffer(new byte[slotBytes]);
        }

        boolean belongsTo(final long blockFirstSequence, final int blockSegmentCount) {
            return first == blockFirstSequence && segmentCount == blockSegmentCount;
        }
    }
}
