package io.fizeau.transports.layer;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.HandshakeAction;
import io.fizeau.core.layer.LayerHandshake;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.transports.keys.KeyDirectory;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts each message with an AEAD cipher, which protects against eavesdropping, tampering, forgery and replay. Any
 * holder of the pre-shared key is a valid peer; there are no other identities and no forward secrecy. The layer does
 * not authenticate the closing of a connection.
 */
abstract class AeadLayer extends NamedLayer implements TransformLayer {
    private static final Option<Duration> HANDSHAKE_TIMEOUT = Option.duration(
            "handshakeTimeout",
            Duration.ofSeconds(5),
            Duration.ofMillis(10),
            Duration.ofSeconds(60),
            "timeout for the key handshake that opens a connection");

    private final AeadCipherSuite suite;
    private final AeadLimits limits;

    AeadLayer(final String name, final String description, final AeadCipherSuite suite, final AeadLimits limits) {
        super(name, description, KeyDirectory.KEYS, HANDSHAKE_TIMEOUT);
        this.suite = suite;
        this.limits = limits;
    }

    @Override
    public final Availability availability(final Settings settings) {
        return KeyDirectory.availability(settings);
    }

    @Override
    public final Set<Guarantee> addedGuarantees(final Settings settings) {
        return Set.of(Guarantee.ENCRYPTED, Guarantee.AUTHENTICATED, Guarantee.ALLOCATES);
    }

    @Override
    public final int maxOverheadBytes(final Settings settings, final int messageBytes) {
        return AeadWireFormat.OVERHEAD_BYTES;
    }

    @Override
    public final Guarantees guarantees(final Settings settings, final Guarantees underlying) {
        final Guarantees guarantees = TransformLayer.super.guarantees(settings, underlying);
        if (underlying.maxMessageBytes() < AeadHandshake.MAX_MESSAGE_BYTES) {
            throw TransportException.badRequest("layer " + name()
                    + " cannot be used: its handshake needs messages of " + AeadHandshake.MAX_MESSAGE_BYTES
                    + " bytes, but the underlying transport allows " + underlying.maxMessageBytes());
        }
        return guarantees;
    }

    @Override
    public final TransformSource source(final Settings settings, final Guarantees underlying) {
        final byte[] key = KeyDirectory.openOrCreate(settings).preSharedKey();
        final NodeSecrets secrets = new NodeSecrets(key);
        Arrays.fill(key, (byte) 0);
        final boolean isReliable = underlying.has(Guarantee.RELIABLE);
        final AeadConfig config =
                new AeadConfig(suite, limits, isReliable, isReliable && underlying.has(Guarantee.ORDERED));
        return new AeadTransformSource(
                secrets, config, settings.get(HANDSHAKE_TIMEOUT).toNanos());
    }

    /** Creates the transforms of a node's connections. */
    record AeadTransformSource(NodeSecrets secrets, AeadConfig config, long handshakeTimeoutNs)
            implements TransformSource {
        @Override
        public Transform newTransform(final boolean isClient) {
            return new AeadTransform(
                    isClient ? new AeadClientHandshake(secrets, config) : new AeadServerHandshake(secrets, config),
                    config.isReliable());
        }

        @Override
        public int maxHandshakeBytes() {
            return AeadHandshake.MAX_MESSAGE_BYTES;
        }
    }

    /** The client side of the handshake: sends HELLO, receives REPLY, sends FINISH and opens. */
    private static final class AeadClientHandshake extends AeadHandshake {
        private @Nullable ConnectionSecrets connectionSecrets; // set by the first valid REPLY

        AeadClientHandshake(final NodeSecrets secrets, final AeadConfig config) {
            super(secrets, config);
            final byte[] hello = newHello();
            addHelloToTranscript(hello);
            setOutgoing(hello);
        }

        @Override
        HandshakeAction onHandshakeMessage(final int type, final byte[] message) {
            if (type != AeadWireFormat.REPLY || message.length != REPLY_BYTES) {
                return rejectUnexpected();
            }
            final ConnectionSecrets establishedSecrets = connectionSecrets;
            if (establishedSecrets != null) { // FINISH was lost, or REPLY was replayed
                return hasValidMac(message, establishedSecrets.replyKey) && isUnreliable()
                        ? HandshakeAction.SEND
                        : rejectUnexpected();
            }
            final ConnectionSecrets derivedSecrets = deriveSecrets(message);
            if (!hasValidMac(message, derivedSecrets.replyKey)) {
                return rejectUnauthenticated();
            }
            connectionSecrets = derivedSecrets;
            installKeys(
                    derivedSecrets.clientTrafficSecret,
                    new AeadDecryptor(config, derivedSecrets.serverTrafficSecret, memory));
            setOutgoing(withMac(newFinish(), derivedSecrets.finishKey));
            return HandshakeAction.SEND_AND_OPEN;
        }
    }

    /** The transform of one side of an encrypted connection. It allocates only what the JDK's ciphers allocate. */
    static final class AeadTransform implements Transform {
        private final AeadHandshake handshake;
        private final boolean isReliable;
        private @Nullable String rejectionReason; // this and the next field are confined to the delivering thread
        private boolean isHandshakeMessage;

        AeadTransform(final AeadHandshake handshake, final boolean isReliable) {
            this.handshake = handshake;
            this.isReliable = isReliable;
        }

        @Override
        public LayerHandshake handshake() {
            return handshake;
        }

        @Override
        public int encode(
                final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
            return Objects.requireNonNull(handshake.encryptor(), "not open").encrypt(message, offset, length, target);
        }

        @Override
        public void onAccepted() {
            Objects.requireNonNull(handshake.encryptor(), "not open").onAccepted();
        }

        @Override
        public DecodeResult decode(
                final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
            isHandshakeMessage = false;
            if (length < AeadWireFormat.HEADER_BYTES) {
                return reject("the message is shorter than the AEAD header");
            }
            final long header = encoded.getLong(offset, AeadWireFormat.ORDER);
            if (AeadWireFormat.type(header) != AeadWireFormat.ENCRYPTED) {
                isHandshakeMessage = AeadWireFormat.type(header) <= AeadWireFormat.FINISH;
                return isHandshakeMessage ? DecodeResult.HANDSHAKE : reject("invalid AEAD message type");
            }
            final DecryptResult result = handshake.decrypt(header, encoded, offset, length, message);
            if (result == null) {
                return reject("the message arrived before the handshake");
            }
            return switch (result) {
                case DECRYPTED -> DecodeResult.MESSAGE;
                case FORGED -> reject("authentication failed: tampered message or wrong key");
                case REPLAYED -> rejectReplay();
            };
        }

        @Override
        public @Nullable String rejectionReason() {
            return isHandshakeMessage ? handshake.rejectionReason() : rejectionReason;
        }

        @Override
        public void close() {
            handshake.memory.close();
        }

        private DecodeResult reject(final String reason) {
            rejectionReason = reason;
            return isReliable ? DecodeResult.REJECTED : DecodeResult.DROPPED;
        }

        /**
         * Rejects a replay. It is not reported on unreliable transports, because networks occasionally duplicate
         * datagrams.
         */
        private DecodeResult rejectReplay() {
            final DecodeResult result = reject("the message was replayed");
            if (!isReliable) {
                rejectionReason = null;
            }
            return result;
        }
    }
}
