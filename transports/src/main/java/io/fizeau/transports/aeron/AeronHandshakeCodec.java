package io.fizeau.transports.aeron;

import static io.fizeau.transports.socket.AeronConnect.MAGIC;
import static io.fizeau.transports.socket.AeronConnect.MESSAGE_BYTES;
import static io.fizeau.transports.socket.AeronConnect.PORT_OFFSET;
import static io.fizeau.transports.socket.AeronConnect.TYPE_OFFSET;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import io.fizeau.transports.socket.AeronConnect;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The codec of the connection protocol on top of Aeron's streams. Not thread-safe.
 *
 * <p>The first message of a stream is CONNECT from the client, or ACCEPT with the same token from the server. Aeron
 * streams are reliable and ordered, so these need no retransmission. Application messages follow, until an END or CLOSE
 * marker. A marker is an empty fragment without flags, which fragment assemblers ignore. END is a half-close, which the
 * peer acknowledges with CLOSE after consuming all messages.
 *
 * <pre>{@code
 *  offset  bytes  field (little-endian)
 *       0      8  magic, including the protocol version
 *       8      4  type: 1 CONNECT, 2 ACCEPT
 *      12      8  token, chosen by the client
 *      20      4  port of the client's response subscription; 0 for IPC
 *      24      4  stream ID of the client's response subscription
 *      28      4  0
 * }</pre>
 */
final class AeronHandshakeCodec implements ControlledFragmentHandler {
    /** The type of the first message of a stream. */
    enum AeronHandshakeType {
        /** No message has arrived yet. */
        NONE(0),
        /** A client's connection request. */
        CONNECT(AeronConnect.TYPE),
        /** A server's response. */
        ACCEPT(2),
        /** A message that violates the protocol. */
        INVALID(-1);

        private final int code;

        AeronHandshakeType(final int code) {
            this.code = code;
        }
    }

    private static final int TOKEN_OFFSET = 12;

    private static final int STREAM_ID_OFFSET = 24;

    static final long CLOSE_MARKER = 0x4559_4244_4f4f_47L; // "GOODBYE"
    static final long END_MARKER = 0x444e_45L; // "END"
    private static final byte NO_FLAGS = 0;
    private static final DirectBuffer EMPTY_BUFFER = new UnsafeBuffer(new byte[0]);

    private final MutableDirectBuffer buffer = new UnsafeBuffer(new byte[MESSAGE_BYTES]);
    private AeronHandshakeType type = AeronHandshakeType.NONE;
    private long token;
    private int port;
    private int streamId;

    /** Polls an image for its first message. */
    AeronHandshakeType read(final Image image) {
        type = AeronHandshakeType.NONE;
        image.controlledPoll(this, 1);
        return type;
    }

    long token() {
        return token;
    }

    int port() {
        return port;
    }

    int streamId() {
        return streamId;
    }

    /** Offers a CONNECT message, and returns false if it must be retried. */
    boolean sendConnect(
            final ExclusivePublication publication,
            final long clientToken,
            final int responsePort,
            final int responseStreamId) {
        return send(publication, AeronHandshakeType.CONNECT, clientToken, responsePort, responseStreamId);
    }

    /** Offers an ACCEPT message, and returns false if it must be retried. */
    boolean sendAccept(final ExclusivePublication publication, final long clientToken) {
        return send(publication, AeronHandshakeType.ACCEPT, clientToken, 0, 0);
    }

    /**
     * Offers {@link #CLOSE_MARKER} or {@link #END_MARKER}, and returns false if it must be retried. The caller must have exclusive
     * use of the publication.
     */
    static boolean sendMarker(final ExclusivePublication publication, final long marker) {
        return publication.offer(EMPTY_BUFFER, 0, 0, (termBuffer, termOffset, length) -> {
                    // This supplier runs before the frame is committed, so the flags can still be changed.
                    ((MutableDirectBuffer) termBuffer)
                            .putByte(termOffset + DataHeaderFlyweight.FLAGS_FIELD_OFFSET, NO_FLAGS);
                    return marker;
                })
                > 0;
    }

    /** Returns whether a fragment is the given marker. */
    static boolean isMarker(final long marker, final int length, final Header header) {
        return length == 0 && header.flags() == NO_FLAGS && header.reservedValue() == marker;
    }

    @Override
    public Action onFragment(final DirectBuffer fragment, final int offset, final int length, final Header header) {
        type = AeronHandshakeType.INVALID;
        if (length == MESSAGE_BYTES
                && header.flags() == FrameDescriptor.UNFRAGMENTED
                && fragment.getLong(offset, ByteOrder.LITTLE_ENDIAN) == MAGIC) {
            token = fragment.getLong(offset + TOKEN_OFFSET, ByteOrder.LITTLE_ENDIAN);
            port = fragment.getInt(offset + PORT_OFFSET, ByteOrder.LITTLE_ENDIAN);
            streamId = fragment.getInt(offset + STREAM_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
            final int code = fragment.getInt(offset + TYPE_OFFSET, ByteOrder.LITTLE_ENDIAN);
            if (AeronConnect.isAt(fragment, offset, length)) {
                type = AeronHandshakeType.CONNECT;
            } else if (code == AeronHandshakeType.ACCEPT.code) {
                type = AeronHandshakeType.ACCEPT;
            }
        }
        return Action.BREAK;
    }

    private boolean send(
            final ExclusivePublication publication,
            final AeronHandshakeType messageType,
            final long messageToken,
            final int responsePort,
            final int responseStreamId) {
        buffer.putLong(0, MAGIC, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(TYPE_OFFSET, messageType.code, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(TOKEN_OFFSET, messageToken, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(PORT_OFFSET, responsePort, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(STREAM_ID_OFFSET, responseStreamId, ByteOrder.LITTLE_ENDIAN);
        return publication.offer(buffer, 0, MESSAGE_BYTES) > 0;
    }
}
