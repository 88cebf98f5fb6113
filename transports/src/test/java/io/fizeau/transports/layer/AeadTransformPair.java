package io.fizeau.transports.layer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.HandshakeAction;
import io.fizeau.core.layer.LayerHandshake;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;

/** The client and server AEAD transforms of one connection. The test moves the messages between them. */
final class AeadTransformPair {
    static final AeadLimits SMALL_LIMITS = new AeadLimits(11, 3L << 11);

    private static final int BUFFER_BYTES = 1 << 20;

    private final UnsafeBuffer handshakeMessage = new UnsafeBuffer(new byte[AeadHandshake.MAX_MESSAGE_BYTES]);
    private final UnsafeBuffer out = new UnsafeBuffer(new byte[BUFFER_BYTES]);
    private final UnsafeBuffer decrypted = new UnsafeBuffer(0, 0);
    private final AeadLayer.AeadTransform client;
    private final AeadLayer.AeadTransform server;

    AeadTransformPair(final AeadCipherSuite suite, final AeadLimits limits, final boolean isReliable) {
        this(
                new AeadConfig(suite, limits, isReliable, isReliable),
                new AeadConfig(suite, limits, isReliable, isReliable),
                1);
    }

    /** Creates possibly mismatched sides. They share a key if {@code serverKey} is 1. */
    AeadTransformPair(final AeadConfig clientConfig, final AeadConfig serverConfig, final int serverKey) {
        client = (AeadLayer.AeadTransform) source(clientConfig, 1).newTransform(true);
        server = (AeadLayer.AeadTransform) source(serverConfig, serverKey).newTransform(false);
    }

    static AeadLayer.AeadTransformSource source(final AeadConfig config, final int key) {
        final byte[] shared = new byte[32];
        shared[0] = (byte) key;
        return new AeadLayer.AeadTransformSource(new NodeSecrets(shared), config, 1_000);
    }

    AeadLayer.AeadTransform client() {
        return client;
    }

    AeadLayer.AeadTransform server() {
        return server;
    }

    AeadTransformPair completeHandshake() {
        assertThat(deliverHandshake(server, handshakeMessage(client))).isEqualTo(HandshakeAction.SEND);
        assertThat(deliverHandshake(client, handshakeMessage(server))).isEqualTo(HandshakeAction.SEND_AND_OPEN);
        assertThat(deliverHandshake(server, handshakeMessage(client))).isEqualTo(HandshakeAction.OPEN);
        return this;
    }

    /** Returns the current outgoing handshake message of one side. */
    byte[] handshakeMessage(final AeadLayer.AeadTransform from) {
        final int length = from.handshake().encodeMessage(handshakeMessage);
        return length == LayerHandshake.NO_MESSAGE ? new byte[0] : bytes(handshakeMessage, length);
    }

    /** Passes a handshake message to one side. */
    HandshakeAction deliverHandshake(final AeadLayer.AeadTransform to, final byte[] message) {
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        assertThat(to.decode(buffer, 0, message.length, decrypted)).isEqualTo(DecodeResult.HANDSHAKE);
        return to.handshake().onMessage(buffer, 0, message.length);
    }

    /** Encrypts a message that the transport accepts. */
    byte[] encrypt(final AeadLayer.AeadTransform from, final byte[] plain) {
        final byte[] encrypted = encryptWithoutAccept(from, plain);
        from.onAccepted();
        return encrypted;
    }

    /** Encrypts a message that the transport does not accept. */
    byte[] encryptWithoutAccept(final AeadLayer.AeadTransform from, final byte[] plain) {
        final int length = from.encode(new UnsafeBuffer(plain), 0, plain.length, out);
        assertThat(length).isEqualTo(plain.length + AeadWireFormat.OVERHEAD_BYTES);
        return bytes(out, length);
    }

    DecodeResult decode(final AeadLayer.AeadTransform to, final byte[] encrypted) {
        return to.decode(new UnsafeBuffer(encrypted), 0, encrypted.length, decrypted);
    }

    /** Returns the last decrypted message. */
    byte[] decrypted() {
        return bytes(decrypted, decrypted.capacity());
    }

    static String rejectionReason(final AeadLayer.AeadTransform transform) {
        return Objects.requireNonNull(transform.rejectionReason(), "no rejection reason");
    }

    private static byte[] bytes(final UnsafeBuffer buffer, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        return bytes;
    }
}
