package io.fizeau.transports.layer;

import io.fizeau.core.layer.HandshakeAction;
import io.fizeau.core.layer.LayerHandshake;
import io.fizeau.core.memory.MemoryAccount;
import java.security.MessageDigest;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The handshake of the AEAD layers. Each side contributes 32 random bytes and proves possession of the pre-shared key.
 * Each connection thus has its own keys, which prevents replays across connections. The client sends HELLO, the server
 * responds with REPLY, and the client sends FINISH. The <em>transcript</em> is HELLO followed by REPLY without its
 * HMAC.
 *
 * <ul>
 *   <li>HELLO: header, version, suite, 6 zero bytes, client random, and an HMAC with a key derived from the pre-shared
 *       key
 *   <li>REPLY: header, server random, and an HMAC with a key derived from the pre-shared key and the transcript
 *   <li>FINISH: header, and an HMAC with a second key derived from the pre-shared key and the transcript
 * </ul>
 *
 * <p>Not thread-safe.
 */
abstract class AeadHandshake implements LayerHandshake {
    static final byte VERSION = 1;
    static final int RANDOM_BYTES = 32;
    static final int HELLO_BYTES = AeadWireFormat.HEADER_BYTES + 8 + RANDOM_BYTES + Hkdf.BYTES;
    static final int REPLY_BYTES = AeadWireFormat.HEADER_BYTES + RANDOM_BYTES + Hkdf.BYTES;
    static final int FINISH_BYTES = AeadWireFormat.HEADER_BYTES + Hkdf.BYTES;
    static final int MAX_MESSAGE_BYTES = HELLO_BYTES;

    private static final int HELLO_RANDOM_OFFSET = AeadWireFormat.HEADER_BYTES + 8;

    private final NodeSecrets secrets;
    final AeadConfig config;
    final MemoryAccount memory = new MemoryAccount();
    private final byte[] transcript = new byte[HELLO_BYTES + REPLY_BYTES - Hkdf.BYTES];
    private byte[] outgoingMessage = new byte[0];
    private String rejectionReason = "";
    private @Nullable AeadEncryptor encryptor;
    private @Nullable AeadDecryptor decryptor;

    AeadHandshake(final NodeSecrets secrets, final AeadConfig config) {
        this.secrets = secrets;
        this.config = config;
    }

    /** Returns the encryptor, or null before the keys are established. */
    @Nullable
    AeadEncryptor encryptor() {
        return encryptor;
    }

    /** Returns whether the keys are established. */
    boolean hasKeys() {
        return encryptor != null;
    }

    /**
     * Decrypts a message.
     *
     * @return the result, or null if the keys are not established yet.
     */
    @Nullable
    DecryptResult decrypt(
            final long header,
            final DirectBuffer encoded,
            final int offset,
            final int length,
            final DirectBuffer message) {
        return decryptor == null ? null : decryptor.decrypt(header, encoded, offset, length, message);
    }

    String rejectionReason() {
        return rejectionReason;
    }

    @Override
    public int encodeMessage(final MutableDirectBuffer target) {
        target.putBytes(0, outgoingMessage);
        return outgoingMessage.length == 0 ? NO_MESSAGE : outgoingMessage.length;
    }

    @Override
    public HandshakeAction onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (length > MAX_MESSAGE_BYTES) {
            return rejectUnauthenticated();
        }
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        return onHandshakeMessage(buffer.getByte(offset + AeadWireFormat.HEADER_BYTES - 1), message);
    }

    abstract HandshakeAction onHandshakeMessage(int type, byte[] message);

    void setOutgoing(final byte[] message) {
        outgoingMessage = message;
    }

    /** Rejects a handshake message that is corrupt or violates the protocol. */
    HandshakeAction reject(final String reason) {
        rejectionReason = reason;
        return config.isReliable() ? HandshakeAction.REJECT : HandshakeAction.DROP;
    }

    HandshakeAction rejectUnauthenticated() {
        return reject(
                "the handshake was tampered with, or the peer has a different key: use the same key directory on both sides");
    }

    HandshakeAction rejectUnexpected() {
        return reject("the peer sent an unexpected handshake message");
    }

    /** Allocates a handshake message and writes its header. */
    byte[] newMessage(final int type, final int length) {
        final byte[] message = new byte[length];
        AeadWireFormat.putLong(message, 0, AeadWireFormat.header(type, 0));
        return message;
    }

    byte[] newHello() {
        final byte[] hello = newMessage(AeadWireFormat.HELLO, HELLO_BYTES);
        hello[AeadWireFormat.HEADER_BYTES] = VERSION;
        hello[AeadWireFormat.HEADER_BYTES + 1] = config.suite().code;
        System.arraycopy(secrets.randomBytes(RANDOM_BYTES), 0, hello, HELLO_RANDOM_OFFSET, RANDOM_BYTES);
        return withMac(hello, secrets.helloKey);
    }

    byte[] newReply() {
        final byte[] reply = newMessage(AeadWireFormat.REPLY, REPLY_BYTES);
        System.arraycopy(secrets.randomBytes(RANDOM_BYTES), 0, reply, AeadWireFormat.HEADER_BYTES, RANDOM_BYTES);
        return reply;
    }

    byte[] newFinish() {
        return newMessage(AeadWireFormat.FINISH, FINISH_BYTES);
    }

    /** Returns whether handshake messages may be lost or duplicated. */
    boolean isUnreliable() {
        return !config.isReliable();
    }

    void addHelloToTranscript(final byte[] hello) {
        System.arraycopy(hello, 0, transcript, 0, HELLO_BYTES);
    }

    boolean isAuthenticHello(final byte[] hello) {
        return hello.length == HELLO_BYTES && hasValidMac(hello, secrets.helloKey);
    }

    /** Returns whether an authenticated HELLO has the local version and cipher suite. */
    boolean hasMatchingSuite(final byte[] hello) {
        return hello[AeadWireFormat.HEADER_BYTES] == VERSION
                && hello[AeadWireFormat.HEADER_BYTES + 1] == config.suite().code;
    }

    /** Derives the connection's secrets from the transcript: HELLO, and REPLY without its HMAC. */
    ConnectionSecrets deriveSecrets(final byte[] reply) {
        System.arraycopy(reply, 0, transcript, HELLO_BYTES, REPLY_BYTES - Hkdf.BYTES);
        return secrets.deriveConnectionSecrets(transcript);
    }

    void installKeys(final byte[] outgoingSecret, final AeadDecryptor newDecryptor) {
        encryptor = new AeadEncryptor(config, outgoingSecret, memory);
        decryptor = newDecryptor;
    }

    /** Writes the HMAC into the last bytes of the message and returns the message. */
    static byte[] withMac(final byte[] message, final byte[] key) {
        final int length = message.length - Hkdf.BYTES;
        System.arraycopy(Hkdf.mac(key, message, length), 0, message, length, Hkdf.BYTES);
        return message;
    }

    static boolean hasValidMac(final byte[] message, final byte[] key) {
        final int length = message.length - Hkdf.BYTES;
        return MessageDigest.isEqual(
                Hkdf.mac(key, message, length), Arrays.copyOfRange(message, length, message.length));
    }
}
