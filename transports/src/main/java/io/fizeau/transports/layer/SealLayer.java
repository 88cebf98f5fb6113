package io.fizeau.transports.layer;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.layer.Decoded;
import io.fizeau.core.layer.Opening;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.transports.keys.KeyFolder;
import io.fizeau.transports.layer.NodeSecrets.ConnectionSecrets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Seals each message, so that on the way nobody can read it, alter it, make one up or deliver one again. Whoever has the pre-shared key
 * of the folder is a peer; there are no other identities, and who gets hold of the key can open what was recorded before. The end of a
 * connection is as authentic as the transport below makes it.
 */
abstract class SealLayer extends NamedLayer implements TransformLayer {
    private static final Option<Duration> OPEN_TIMEOUT = Option.duration(
            "openTimeout",
            Duration.ofSeconds(5),
            Duration.ofMillis(10),
            Duration.ofSeconds(60),
            "how long the exchange of random numbers may take that opens a connection");

    private final Suite suite;
    private final SealLimits limits;

    SealLayer(final String name, final String description, final Suite suite, final SealLimits limits) {
        super(name, description, KeyFolder.KEYS, OPEN_TIMEOUT);
        this.suite = suite;
        this.limits = limits;
    }

    @Override
    public final Availability availability(final Settings settings) {
        return KeyFolder.availability(settings);
    }

    @Override
    public final Set<Guarantee> adds(final Settings settings) {
        return Set.of(Guarantee.ENCRYPTED, Guarantee.AUTHENTICATED, Guarantee.ALLOCATES);
    }

    @Override
    public final int worstGrowthBytes(final Settings settings, final int messageBytes) {
        return Wire.GROWTH_BYTES;
    }

    @Override
    public final Guarantees guarantees(final Settings settings, final Guarantees below) {
        final Guarantees sealed = TransformLayer.super.guarantees(settings, below);
        if (below.maxMessageBytes() < Handshake.LONGEST_BYTES) {
            throw TransportException.badRequest("layer " + name()
                    + " does not fit: its opening exchange takes messages of " + Handshake.LONGEST_BYTES
                    + " bytes, and the transport below takes " + below.maxMessageBytes());
        }
        return sealed;
    }

    @Override
    public final TransformSource source(final Settings settings, final Guarantees below) {
        final byte[] key = KeyFolder.openOrCreate(settings).preSharedKey();
        final NodeSecrets secrets = new NodeSecrets(key);
        Arrays.fill(key, (byte) 0);
        final boolean isReliable = below.has(Guarantee.RELIABLE);
        final Sealing sealing = new Sealing(suite, limits, isReliable, isReliable && below.has(Guarantee.ORDERED));
        return new SealSource(secrets, sealing, settings.get(OPEN_TIMEOUT).toNanos());
    }

    /** Makes the seals of a node's connections. */
    record SealSource(NodeSecrets secrets, Sealing sealing, long openingTimeoutNs) implements TransformSource {
        @Override
        public Transform newTransform(final boolean isConnecting) {
            return new Seal(
                    isConnecting ? new ConnectingHandshake(secrets, sealing) : new AcceptingHandshake(secrets, sealing),
                    sealing.isReliable());
        }

        @Override
        public int openingBytes() {
            return Handshake.LONGEST_BYTES;
        }
    }

    /** The end that connects: says HELLO, hears REPLY, says FINISH and is open. */
    private static final class ConnectingHandshake extends Handshake {
        private @Nullable ConnectionSecrets agreed; // once REPLY was heard

        ConnectingHandshake(final NodeSecrets secrets, final Sealing sealing) {
            super(secrets, sealing);
            final byte[] hello = hello();
            noteHello(hello);
            say(hello);
        }

        @Override
        Step hear(final int kind, final byte[] heard) {
            if (kind != Wire.REPLY || heard.length != REPLY_BYTES) {
                return refuseUnexpected();
            }
            final ConnectionSecrets before = agreed;
            if (before != null) { // FINISH was lost, or somebody has recorded REPLY
                return isSigned(heard, before.replyKey) && isUnreliable() ? Step.SAY : refuseUnexpected();
            }
            final ConnectionSecrets derived = derive(heard);
            if (!isSigned(heard, derived.replyKey)) {
                return refuseForeign();
            }
            agreed = derived;
            agree(derived.toAccepting, new Unsealer(sealing, derived.toConnecting, memory));
            say(signed(finish(), derived.finishKey));
            return Step.SAY_AND_OPEN;
        }
    }

    /** One end of a connection whose messages are sealed. Allocates what the JDK's ciphers allocate, and nothing else. */
    static final class Seal implements Transform {
        private final Handshake handshake;
        private final boolean isReliable;
        private @Nullable String complaint; // the delivering thread, as the next one
        private boolean isHearing;

        Seal(final Handshake handshake, final boolean isReliable) {
            this.handshake = handshake;
            this.isReliable = isReliable;
        }

        @Override
        public Opening opening() {
            return handshake;
        }

        @Override
        public int encode(
                final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
            return Objects.requireNonNull(handshake.sealer(), "not open").seal(message, offset, length, target);
        }

        @Override
        public void onAccepted() {
            Objects.requireNonNull(handshake.sealer(), "not open").onTaken();
        }

        @Override
        public Decoded decode(
                final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
            isHearing = false;
            if (length < Wire.HEADER_BYTES) {
                return refuse("it is too short for a sealed message");
            }
            final long header = encoded.getLong(offset, Wire.ORDER);
            if (Wire.kind(header) != Wire.SEALED) {
                isHearing = Wire.kind(header) <= Wire.FINISH;
                return isHearing ? Decoded.OPENING : refuse("it is no sealed message");
            }
            final Unsealer.Outcome outcome = handshake.open(header, encoded, offset, length, message);
            if (outcome == null) {
                return refuse("it came before the opening exchange");
            }
            return switch (outcome) {
                case OPENED -> Decoded.MESSAGE;
                case FORGED -> refuse("it was altered, or sealed with another key");
                case REPEATED -> refuseRepeated();
            };
        }

        @Override
        public @Nullable String complaint() {
            return isHearing ? handshake.complaint() : complaint;
        }

        @Override
        public void close() {
            handshake.memory.close();
        }

        private Decoded refuse(final String why) {
            complaint = why;
            return isReliable ? Decoded.REJECTED : Decoded.DROPPED;
        }

        /** Networks repeat a datagram now and then. Nothing else repeats a message by itself. */
        private Decoded refuseRepeated() {
            final Decoded refused = refuse("a sealed message came twice");
            if (!isReliable) {
                complaint = null;
            }
            return refused;
        }
    }

    /**
     * How much is sealed with one key. With 2^34 blocks of 16 bytes under one key, AES-GCM keeps the margin that TLS 1.3 asks for (RFC
     * 8446, 5.5): 2^16 messages of 4 MiB. A new key costs three hashes.
     *
     * @param epochShift a key seals as many messages as 2 to the power of this; more than the replay window has.
     * @param lastNumber the number of the last message that may be sealed.
     */
    record SealLimits(int epochShift, long lastNumber) {
        static final SealLimits DEFAULT = new SealLimits(16, Wire.NUMBERS - 1);

        long epochOf(final long number) {
            return number >>> epochShift;
        }
    }

    /**
     * How the connections of a node seal.
     *
     * @param suite the encryption.
     * @param limits how much is sealed with one key.
     * @param isReliable whether the transport below loses, repeats and alters nothing by itself, so that whatever cannot be opened is an
     *     attack or a mistake, and ends the connection.
     * @param isInOrder whether it keeps the order too, so that a message can be bound to its place.
     */
    record Sealing(Suite suite, SealLimits limits, boolean isReliable, boolean isInOrder) {}
}
