package io.fizeau.transports.link.namespace;

import io.fizeau.transports.link.LinkPacket;
import io.fizeau.transports.link.relay.PacketLog;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.agrona.BitUtil;

/**
 * Encodes the packets of a TUN link in the pcapng format (draft-ietf-opsawg-pcapng), big-endian and with microsecond
 * timestamps. Stateless.
 */
final class Pcapng {
    private static final int SECTION_HEADER_BLOCK = 0x0A0D0D0A;
    private static final int INTERFACE_DESCRIPTION_BLOCK = 1;
    private static final int ENHANCED_PACKET_BLOCK = 6;
    private static final int BYTE_ORDER_MAGIC = 0x1A2B3C4D;
    private static final short MAJOR_VERSION = 1;
    private static final long UNKNOWN_SECTION_LENGTH = -1;
    private static final short LINKTYPE_RAW = 101;
    private static final short OPT_COMMENT = 1;
    private static final int OPT_END_OF_OPTIONS = 0;
    private static final int MAX_BLOCK_BYTES = 1024;
    private static final long NS_PER_US = 1000;

    private Pcapng() {}

    static byte[] encode(final PacketLog log) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final ByteBuffer block = ByteBuffer.allocate(MAX_BLOCK_BYTES);
        begin(block, SECTION_HEADER_BLOCK).putInt(BYTE_ORDER_MAGIC);
        block.putShort(MAJOR_VERSION).putShort((short) 0).putLong(UNKNOWN_SECTION_LENGTH);
        end(block, "Packets as they entered Fizeau's link. Earlier packets omitted: " + log.overwrittenCount(), out);

        begin(block, INTERFACE_DESCRIPTION_BLOCK).putShort(LINKTYPE_RAW).putShort((short) 0);
        end(block.putInt(PacketLog.SNAP_BYTES), "", out);

        final long epochOffsetNs = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - System.nanoTime();
        log.forEach((packet, bytes) -> {
            begin(block, ENHANCED_PACKET_BLOCK).putInt(0).putLong((packet.timeNs() + epochOffsetNs) / NS_PER_US);
            putPadded(block.putInt(bytes.length).putInt(packet.lengthBytes()), bytes);
            end(block, comment(packet), out);
        });
        return out.toByteArray();
    }

    private static String comment(final LinkPacket packet) {
        return switch (packet.disposition()) {
            case QUEUED -> "";
            case HELD_BACK -> "reordered: planted";
            case PLANTED -> "dropped: planted";
            case LOST -> "dropped: random loss";
            case DROP_LIST -> "dropped: drop list";
            case BLACKOUT -> "dropped: blackout";
            case TAIL_DROP -> "dropped: queue full";
            case AQM_DROP -> "dropped: CoDel";
            case POLICED -> "dropped: policer";
            case OVERFLOW -> "dropped: emulator overloaded";
        };
    }

    private static ByteBuffer begin(final ByteBuffer block, final int type) {
        return block.clear().putInt(type).putInt(0);
    }

    private static void end(final ByteBuffer block, final String comment, final ByteArrayOutputStream out) {
        if (!comment.isEmpty()) {
            final byte[] text = comment.getBytes(StandardCharsets.UTF_8);
            putPadded(block.putShort(OPT_COMMENT).putShort((short) text.length), text);
            block.putInt(OPT_END_OF_OPTIONS);
        }
        final int length = block.position() + Integer.BYTES;
        block.putInt(length).putInt(Integer.BYTES, length);
        out.write(block.array(), block.arrayOffset(), length);
    }

    private static void putPadded(final ByteBuffer block, final byte[] bytes) {
        block.put(bytes).put(new byte[BitUtil.align(bytes.length, Integer.BYTES) - bytes.length]);
    }
}
