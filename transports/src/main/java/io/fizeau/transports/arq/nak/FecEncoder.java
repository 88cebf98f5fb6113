package io.fizeau.transports.arq.nak;

import io.fizeau.transports.datagram.session.ArqCounters;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ProtocolContext;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

/** Accumulates the parity of a block as its segments are sent, and sends the repair datagrams when the block closes. */
final class FecEncoder implements FecSendHook {
    private final FecOptions options;
    private final ProtocolContext output;
    private final ArqCounters counters;
    private final BlockCode blockCode;
    private final DatagramBuffer parity;
    private final int slotBytes;
    private final byte[] blockIndices; // for each segment that may be retransmitted, its index in its block
    private final int mask;

    private long nextSequence; // next new segment
    private long first;
    private int count;
    private int codedBytes;
    private long blockStartNs;
    private boolean isBlockClosed;
    private int nextRow;

    FecEncoder(final ProtocolEnvironment environment, final int payloadBytes, final FecOptions options) {
        final ProtocolSettings settings = environment.settings();
        this.options = options;
        this.output = environment.protocolContext();
        this.counters = environment.counters();
        this.blockCode = new BlockCode(options.segments(), options.repairs());
        this.slotBytes =
                BitUtil.align(FecCodec.REPAIR_HEADER_BYTES + BlockCode.LENGTH_BYTES + payloadBytes, Long.BYTES);
        this.parity = settings.allocate(options.repairs() * slotBytes);
        this.blockIndices = new byte[settings.receiveCapacitySegments()];
        this.mask = blockIndices.length - 1;
        this.nextSequence = settings.initialSendSequence();
    }

    /** Returns the segment's index in its block. */
    @Override
    public int flags(final long sequence) {
        return sequence < nextSequence ? blockIndices[(int) sequence & mask] : count;
    }

    @Override
    public void onSent(
            final long sequence, final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (count == 0) {
            first = sequence;
            blockStartNs = nowNs;
            codedBytes = 0;
        }
        final int codedLength = BlockCode.LENGTH_BYTES + length;
        for (int row = 0; row < options.repairs(); row++) {
            final int parityOffset = row * slotBytes + FecCodec.REPAIR_HEADER_BYTES;
            if (codedLength > codedBytes) {
                parity.view().setMemory(parityOffset + codedBytes, codedLength - codedBytes, (byte) 0);
            }
            blockCode.addData(
                    row, count, buffer, offset - BlockCode.LENGTH_BYTES, codedLength, parity.view(), parityOffset);
        }
        codedBytes = Math.max(codedBytes, codedLength);
        blockIndices[(int) sequence & mask] = (byte) count;
        nextSequence = sequence + 1;
        count++;
        isBlockClosed = count == options.segments();
    }

    @Override
    public boolean closeBlockIfDue(final long nowNs) {
        if (count > 0 && nowNs - blockStartNs >= options.blockDelayNs()) {
            isBlockClosed = true;
        }
        return isBlockClosed;
    }

    @Override
    public boolean sendRepairs() {
        if (!isBlockClosed) {
            return true;
        }
        while (nextRow < options.repairs()) {
            final int offset = nextRow * slotBytes;
            FecCodec.putRepair(
                    parity.view(),
                    offset + DatagramHeaderCodec.HEADER_BYTES,
                    first,
                    count,
                    options.repairs(),
                    codedBytes);
            if (!output.send(FecCodec.REPAIR, nextRow, parity, offset, FecCodec.REPAIR_HEADER_BYTES + codedBytes)) {
                return false;
            }
            counters.repairsSent++;
            nextRow++;
        }
        nextRow = 0;
        count = 0;
        isBlockClosed = false;
        return true;
    }

    @Override
    public boolean isBlockOpen() {
        return count > 0;
    }

    @Override
    public long deadlineNs() {
        return count > 0 ? blockStartNs + options.blockDelayNs() : ReliabilityProtocol.NEVER;
    }
}
