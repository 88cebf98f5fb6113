package io.fizeau.transports.consensus;

import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.SendStatus;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The little-endian envelope of the messages that a {@link ReplicaServer} exchanges. The first byte is the type. A
 * {@link #PEER} frame continues with the sender's ID (1 byte) and a replica's message. Every other frame continues with two
 * 8-byte fields and a body. Not thread-safe.
 */
final class ClusterFrame {
    /** A message between nodes. Without a body, it only identifies the sender of a new connection. */
    static final byte PEER = 1;
    /** A client's command. The fields are the client ID and the sequence number. */
    static final byte COMMAND = 2;
    /** The response to a command. The fields are the client ID and the sequence number. */
    static final byte RESPONSE = 3;
    /** A client's request for a {@link #STATUS}. */
    static final byte PING = 4;
    /**
     * A node's view of the leader, and its redirect of a command. The fields are the leader's ID or -1, and the node's ballot
     * if it is the leader, otherwise -1.
     */
    static final byte STATUS = 5;
    /** The rejection of a command of an expired session. The first field is the client ID. */
    static final byte SESSION_EXPIRED = 6;

    static final int PEER_HEADER_BYTES = 2;
    static final int CLIENT_HEADER_BYTES = 1 + 2 * Long.BYTES;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private int length;

    ClusterFrame fromPeer(final int senderId) {
        buffer.putByte(0, PEER);
        buffer.putByte(1, (byte) senderId);
        length = PEER_HEADER_BYTES;
        return this;
    }

    ClusterFrame begin(final byte type, final long first, final long second) {
        buffer.putByte(0, type);
        buffer.putLong(1, first, ORDER);
        buffer.putLong(1 + Long.BYTES, second, ORDER);
        length = CLIENT_HEADER_BYTES;
        return this;
    }

    ClusterFrame withBody(final DirectBuffer body, final int offset, final int bodyBytes) {
        buffer.putBytes(length, body, offset, bodyBytes);
        length += bodyBytes;
        return this;
    }

    /** Returns whether the connection exists and has accepted the frame. */
    boolean sendTo(final @Nullable Connection connection) {
        return connection != null && connection.send(buffer, 0, length) == SendStatus.ACCEPTED;
    }

    /** Returns the type of a received frame, or 0 if it is too short. */
    static byte type(final DirectBuffer frame, final int offset, final int frameBytes) {
        if (frameBytes < PEER_HEADER_BYTES) {
            return 0;
        }
        final byte type = frame.getByte(offset);
        return type == PEER || frameBytes >= CLIENT_HEADER_BYTES ? type : 0;
    }

    static int senderId(final DirectBuffer frame, final int offset) {
        return frame.getByte(offset + 1);
    }

    static long first(final DirectBuffer frame, final int offset) {
        return frame.getLong(offset + 1, ORDER);
    }

    static long second(final DirectBuffer frame, final int offset) {
        return frame.getLong(offset + 1 + Long.BYTES, ORDER);
    }
}
