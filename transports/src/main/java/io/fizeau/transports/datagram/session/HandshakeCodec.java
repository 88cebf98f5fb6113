package io.fizeau.transports.datagram.session;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Codec for the bodies of handshake datagrams. Field sizes are in bytes.
 *
 * <pre>
 *  OPEN       max message 4, max datagram 4, window 4, initial sequence number 4, cookie 32, padding 16
 *  CHALLENGE  cookie 32
 *  ACCEPT     initial sequence number 4
 *  REFUSE     reason 1
 *  CLOSE, RESET, PING, PONG have no body
 * </pre>
 *
 * <p>OPEN is longer than any response to it, which prevents amplification attacks with a spoofed source address.
 */
final class HandshakeCodec {
    static final int COOKIE_BYTES = 32;
    static final int OPEN_BYTES = 64;
    static final int CHALLENGE_BYTES = COOKIE_BYTES;
    static final int ACCEPT_BYTES = 4;
    static final int REFUSE_BYTES = 1;
    static final int MAX_LENGTH_BYTES = DatagramHeaderCodec.HEADER_BYTES + OPEN_BYTES;
    static final byte REFUSE_OPTIONS_MISMATCH = 1;
    static final byte REFUSE_NO_CAPACITY = 2;

    private static final int MAX_MESSAGE_OFFSET = 0;
    private static final int MAX_DATAGRAM_OFFSET = 4;
    private static final int WINDOW_OFFSET = 8;
    private static final int INITIAL_SEQUENCE_OFFSET = 12;
    private static final int COOKIE_OFFSET = 16;

    private HandshakeCodec() {}

    static void putOpen(
            final UnsafeBuffer body,
            final int offset,
            final SessionSettings settings,
            final int initialSequence,
            final byte[] cookie) {
        body.setMemory(offset, OPEN_BYTES, (byte) 0);
        body.putInt(offset + MAX_MESSAGE_OFFSET, settings.maxMessageBytes(), ByteOrder.LITTLE_ENDIAN);
        body.putInt(offset + MAX_DATAGRAM_OFFSET, settings.maxDatagramBytes(), ByteOrder.LITTLE_ENDIAN);
        body.putInt(offset + WINDOW_OFFSET, settings.windowDatagrams(), ByteOrder.LITTLE_ENDIAN);
        body.putInt(offset + INITIAL_SEQUENCE_OFFSET, initialSequence, ByteOrder.LITTLE_ENDIAN);
        body.putBytes(offset + COOKIE_OFFSET, cookie);
    }

    static boolean matchesSettings(final DirectBuffer body, final int offset, final SessionSettings settings) {
        return body.getInt(offset + MAX_MESSAGE_OFFSET, ByteOrder.LITTLE_ENDIAN) == settings.maxMessageBytes()
                && body.getInt(offset + MAX_DATAGRAM_OFFSET, ByteOrder.LITTLE_ENDIAN) == settings.maxDatagramBytes()
                && body.getInt(offset + WINDOW_OFFSET, ByteOrder.LITTLE_ENDIAN) == settings.windowDatagrams();
    }

    static int initialSequence(final DirectBuffer body, final int offset) {
        return body.getInt(offset + INITIAL_SEQUENCE_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    static void getCookie(final DirectBuffer body, final int offset, final byte[] cookie) {
        body.getBytes(offset + COOKIE_OFFSET, cookie);
    }
}
