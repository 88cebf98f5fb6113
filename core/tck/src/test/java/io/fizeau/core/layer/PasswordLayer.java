package io.fizeau.core.layer;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.time.Duration;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A layer with a two-message handshake: the client sends 1 and the server responds with 2. Application messages then
 * carry the prefix byte 0.
 */
final class PasswordLayer implements TransformLayer {
    private static final Option<Duration> TIMEOUT = Option.duration(
            "timeout", Duration.ofSeconds(20), Duration.ofMillis(1), Duration.ofSeconds(20), "the handshake timeout");
    private static final byte MESSAGE = 0;
    private static final byte NOISE = 9;

    @Override
    public String name() {
        return "password";
    }

    @Override
    public String description() {
        return "a two-message handshake";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(TIMEOUT);
    }

    @Override
    public int maxOverheadBytes(final Settings settings, final int messageBytes) {
        return 1;
    }

    @Override
    public TransformSource source(final Settings settings, final Guarantees below) {
        final boolean isReliable = below.has(Guarantee.RELIABLE);
        final long timeoutNs = settings.get(TIMEOUT).toNanos();
        return new TransformSource() {
            @Override
            public Transform newTransform(final boolean isClient) {
                return new Password(isClient, isReliable);
            }

            @Override
            public int maxHandshakeBytes() {
                return 1;
            }

            @Override
            public long handshakeTimeoutNs() {
                return timeoutNs;
            }
        };
    }

    private static final class Password implements Transform, LayerHandshake {
        private final byte localToken;
        private final byte peerToken;
        private final boolean isReliable;
        private boolean hasMessage;
        private boolean isComplete;

        Password(final boolean isClient, final boolean isReliable) {
            this.localToken = (byte) (isClient ? 1 : 2);
            this.peerToken = (byte) (3 - localToken);
            this.isReliable = isReliable;
            this.hasMessage = isClient;
        }

        @Override
        public LayerHandshake handshake() {
            return this;
        }

        @Override
        public int encodeMessage(final MutableDirectBuffer target) {
            target.putByte(0, localToken);
            return hasMessage ? 1 : NO_MESSAGE;
        }

        @Override
        public HandshakeAction onMessage(final DirectBuffer buffer, final int offset, final int length) {
            if (length != 1 || buffer.getByte(offset) != peerToken) {
                return isReliable ? HandshakeAction.REJECT : HandshakeAction.DROP;
            }
            final boolean isDuplicate = isComplete;
            isComplete = true;
            if (localToken == 1) {
                return isDuplicate ? HandshakeAction.IGNORE : HandshakeAction.OPEN;
            }
            hasMessage = true;
            return isDuplicate ? HandshakeAction.SEND : HandshakeAction.SEND_AND_OPEN;
        }

        @Override
        public int encode(
                final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
            target.putByte(0, MESSAGE);
            target.putBytes(1, message, offset, length);
            return length + 1;
        }

        @Override
        public DecodeResult decode(
                final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
            if (length == 0 || encoded.getByte(offset) == NOISE) {
                return isReliable ? DecodeResult.REJECTED : DecodeResult.DROPPED;
            }
            if (encoded.getByte(offset) != MESSAGE) {
                return DecodeResult.HANDSHAKE;
            }
            message.wrap(encoded, offset + 1, length - 1);
            return DecodeResult.MESSAGE;
        }
    }
}
