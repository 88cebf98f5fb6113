package io.fizeau.transports.link.namespace;

import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.relay.LinkPaths;
import java.nio.ByteOrder;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites addresses so that packets return to the namespace they came from. Client and server address each other by
 * aliases that are routed to the TUN device. The relay adds 1 to the source and subtracts 1 from the destination, so a
 * packet from the client to the server's alias returns as a packet from the client's alias to the server. The sum of
 * the addresses is unchanged, so the IP, TCP and UDP checksums stay valid. Stateless.
 *
 * <p>Cluster node i has the address 10.89.i.1 and reaches node j at 10.90.j.(i + j + 2). The addresses thus identify
 * the path, and this rewrite is checksum-neutral too.
 */
final class AddressReflector {
    static final String CLIENT_ADDRESS = "10.88.0.1";
    static final String CLIENT_ALIAS = "10.88.0.2";
    static final String SERVER_ADDRESS = "10.88.1.1";
    static final String SERVER_ALIAS = "10.88.1.2";
    static final String SECOND_SERVER_ADDRESS = "10.88.1.3";
    static final String SECOND_SERVER_ALIAS = "10.88.1.4";

    /** Length of an IPv4 header without options. */
    static final int IP_HEADER_BYTES = 20;

    private static final int SOURCE_OFFSET = 12;
    private static final int DESTINATION_OFFSET = 16;
    private static final int CLIENT_ALIAS_BITS = 10 << 24 | 88 << 16 | 2;
    private static final int SERVER_ALIAS_BITS = 10 << 24 | 88 << 16 | 1 << 8 | 2;
    private static final int SECOND_SERVER_ALIAS_BITS = SERVER_ALIAS_BITS + 2;

    private static final int NODE_NETWORK = 10 << 24 | 89 << 16;
    private static final int NODE_ALIAS_NETWORK = 10 << 24 | 90 << 16;
    private static final int NETWORK_MASK = 0xffff0000;
    private static final int BYTE_MASK = 0xff;

    private AddressReflector() {}

    /**
     * Returns the address at which the sender reaches the receiver, or the node's own address if the two IDs are equal.
     */
    static String nodeAddress(final int senderId, final int receiverId) {
        return senderId == receiverId
                ? "10.89." + receiverId + ".1"
                : "10.90." + receiverId + '.' + (senderId + receiverId + 2);
    }

    /** Returns the path of a packet, or null if its addresses do not belong to the link. */
    static @Nullable ImpairedPath path(final MutableDirectBuffer packet, final int length, final LinkPaths paths) {
        final @Nullable LinkDirection direction = direction(packet, length);
        if (direction != null) {
            return paths.path(direction);
        }
        if (length < IP_HEADER_BYTES || !isInterNode(packet)) {
            return null;
        }
        final int destinationAlias = packet.getInt(DESTINATION_OFFSET, ByteOrder.BIG_ENDIAN);
        final int senderId = sourceNode(destinationAlias);
        return packet.getInt(SOURCE_OFFSET, ByteOrder.BIG_ENDIAN) == (NODE_NETWORK | senderId << 8 | 1)
                ? paths.pathBetween(senderId, destinationAlias >> 8 & BYTE_MASK)
                : null;
    }

    private static boolean isInterNode(final MutableDirectBuffer packet) {
        return (packet.getInt(DESTINATION_OFFSET, ByteOrder.BIG_ENDIAN) & NETWORK_MASK) == NODE_ALIAS_NETWORK;
    }

    /** Returns the index of the sending node encoded in a destination alias. */
    private static int sourceNode(final int alias) {
        return (alias & BYTE_MASK) - 2 - (alias >> 8 & BYTE_MASK);
    }

    /** Returns the direction of a packet, or null if it is not an IPv4 packet between client and server. */
    static @Nullable LinkDirection direction(final MutableDirectBuffer packet, final int length) {
        if (length < IP_HEADER_BYTES || packet.getByte(0) >>> 4 != 4) {
            return null;
        }
        return switch (packet.getInt(DESTINATION_OFFSET, ByteOrder.BIG_ENDIAN)) {
            case SERVER_ALIAS_BITS, SECOND_SERVER_ALIAS_BITS -> LinkDirection.TO_SERVER;
            case CLIENT_ALIAS_BITS -> LinkDirection.TO_CLIENT;
            default -> null;
        };
    }

    /** Rewrites the source and destination addresses in place. */
    static void reflect(final MutableDirectBuffer packet) {
        if (isInterNode(packet)) {
            final int alias = packet.getInt(DESTINATION_OFFSET, ByteOrder.BIG_ENDIAN);
            packet.putInt(
                    SOURCE_OFFSET,
                    NODE_ALIAS_NETWORK | (sourceNode(alias) << 8) | (alias & BYTE_MASK),
                    ByteOrder.BIG_ENDIAN);
            packet.putInt(DESTINATION_OFFSET, NODE_NETWORK | (alias & (BYTE_MASK << 8)) | 1, ByteOrder.BIG_ENDIAN);
            return;
        }
        shift(packet, 1);
    }

    /** Restores the addresses of a packet between client and server. */
    static void undoReflect(final MutableDirectBuffer packet) {
        shift(packet, -1);
    }

    private static void shift(final MutableDirectBuffer packet, final int step) {
        packet.putInt(SOURCE_OFFSET, packet.getInt(SOURCE_OFFSET, ByteOrder.BIG_ENDIAN) + step, ByteOrder.BIG_ENDIAN);
        packet.putInt(
                DESTINATION_OFFSET,
                packet.getInt(DESTINATION_OFFSET, ByteOrder.BIG_ENDIAN) - step,
                ByteOrder.BIG_ENDIAN);
    }
}
