package io.fizeau.transports.layer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.HandshakeAction;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the AEAD handshake against an on-path attacker. */
final class AeadHandshakeTest {
    private static final byte[] TEXT = "hello".getBytes(StandardCharsets.US_ASCII);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRefuseAPeerWithAnotherKey(final boolean isReliable) {
        final AeadConfig config = config(AeadCipherSuite.AES_GCM, isReliable);
        final AeadTransformPair pair = new AeadTransformPair(config, config, 2);

        assertThat(pair.deliverHandshake(pair.server(), pair.handshakeMessage(pair.client())))
                .isEqualTo(rejection(isReliable));
        assertThat(AeadTransformPair.rejectionReason(pair.server()))
                .contains("use the same key directory on both sides");
        assertThat(pair.handshakeMessage(pair.server())).isEmpty();
    }

    @Test
    void shouldRejectPeerWithAnotherCipherSuite() {
        final AeadTransformPair pair =
                new AeadTransformPair(config(AeadCipherSuite.AES_GCM, true), config(AeadCipherSuite.CHACHA20, true), 1);

        assertThat(pair.deliverHandshake(pair.server(), pair.handshakeMessage(pair.client())))
                .isEqualTo(HandshakeAction.REJECT);
        assertThat(AeadTransformPair.rejectionReason(pair.server()))
                .isEqualTo("the peer uses another cipher suite or version: use the same layers on both sides");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRejectTamperingWithAnyHandshakeByte(final boolean isReliable) {
        for (int step = 0; step < 3; step++) {
            final int length =
                    new int[] {AeadHandshake.HELLO_BYTES, AeadHandshake.REPLY_BYTES, AeadHandshake.FINISH_BYTES}[step];
            for (int i = 0; i < length; i++) {
                if (i == AeadWireFormat.HEADER_BYTES - 1) {
                    continue; // the type byte, which would change how the message is routed
                }
                final AeadTransformPair pair =
                        new AeadTransformPair(AeadCipherSuite.AES_GCM, AeadLimits.DEFAULT, isReliable);
                final AeadLayer.AeadTransform[] receivers = {pair.server(), pair.client(), pair.server()};
                final AeadLayer.AeadTransform[] senders = {pair.client(), pair.server(), pair.client()};
                for (int before = 0; before < step; before++) {
                    pair.deliverHandshake(receivers[before], pair.handshakeMessage(senders[before]));
                }
                final byte[] tampered = pair.handshakeMessage(senders[step]);
                tampered[i] ^= 1;
                assertThat(pair.deliverHandshake(receivers[step], tampered))
                        .as("message %d, byte %d", step, i)
                        .isEqualTo(rejection(isReliable));
            }
        }
    }

    @Test
    void shouldRejectReplayedHandshake() {
        final AeadTransformPair replayed = new AeadTransformPair(AeadCipherSuite.AES_GCM, AeadLimits.DEFAULT, true);
        final byte[] hello = replayed.handshakeMessage(replayed.client());
        replayed.deliverHandshake(replayed.server(), hello);
        replayed.deliverHandshake(replayed.client(), replayed.handshakeMessage(replayed.server()));
        final byte[] finish = replayed.handshakeMessage(replayed.client());
        final byte[] encrypted = replayed.encrypt(replayed.client(), TEXT);
        final AeadTransformPair pair = new AeadTransformPair(AeadCipherSuite.AES_GCM, AeadLimits.DEFAULT, true);

        assertThat(pair.deliverHandshake(pair.server(), hello))
                .isEqualTo(HandshakeAction.SEND); // the replay is not detectable yet
        assertThat(pair.deliverHandshake(pair.server(), finish)).isEqualTo(HandshakeAction.REJECT);
        assertThat(pair.decode(pair.server(), encrypted)).isEqualTo(DecodeResult.REJECTED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRejectReflectedHello(final boolean isReliable) {
        final AeadTransformPair pair = new AeadTransformPair(AeadCipherSuite.AES_GCM, AeadLimits.DEFAULT, isReliable);

        assertThat(pair.deliverHandshake(pair.client(), pair.handshakeMessage(pair.client())))
                .isEqualTo(rejection(isReliable));
    }

    @Test
    void shouldCompleteWithRetransmissionsOnUnreliableTransport() {
        final AeadTransformPair pair = new AeadTransformPair(AeadCipherSuite.CHACHA20, AeadLimits.DEFAULT, false);
        final byte[] hello = pair.handshakeMessage(pair.client());
        assertThat(pair.deliverHandshake(pair.server(), hello)).isEqualTo(HandshakeAction.SEND);
        final byte[] reply = pair.handshakeMessage(pair.server());
        assertThat(pair.deliverHandshake(pair.server(), hello)).isEqualTo(HandshakeAction.SEND);
        assertThat(pair.handshakeMessage(pair.server())).isEqualTo(reply);
        assertThat(pair.deliverHandshake(pair.client(), reply)).isEqualTo(HandshakeAction.SEND_AND_OPEN);
        assertThat(pair.deliverHandshake(pair.client(), reply)).isEqualTo(HandshakeAction.SEND); // FINISH was lost
        final byte[] finish = pair.handshakeMessage(pair.client());
        assertThat(pair.deliverHandshake(pair.server(), finish)).isEqualTo(HandshakeAction.OPEN);
        assertThat(pair.deliverHandshake(pair.server(), finish)).isEqualTo(HandshakeAction.IGNORE);
        assertThat(pair.deliverHandshake(pair.server(), hello)).isEqualTo(HandshakeAction.IGNORE);

        assertThat(pair.decode(pair.server(), pair.encrypt(pair.client(), TEXT)))
                .isEqualTo(DecodeResult.MESSAGE);
        assertThat(pair.decode(pair.client(), pair.encrypt(pair.server(), TEXT)))
                .isEqualTo(DecodeResult.MESSAGE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldOpenDespiteReplayedHello(final boolean isBefore) {
        final AeadTransformPair pair = pairWithReplayedHello(isBefore);
        final byte[] finish = pair.handshakeMessage(pair.client());

        assertThat(pair.deliverHandshake(pair.server(), finish)).isEqualTo(HandshakeAction.OPEN);
        assertThat(pair.deliverHandshake(pair.server(), finish)).isEqualTo(HandshakeAction.IGNORE);
        assertThat(pair.decode(pair.server(), pair.encrypt(pair.client(), TEXT)))
                .isEqualTo(DecodeResult.MESSAGE);
        assertThat(pair.decode(pair.client(), pair.encrypt(pair.server(), TEXT)))
                .isEqualTo(DecodeResult.MESSAGE);
        final AeadTransformPair another = new AeadTransformPair(AeadCipherSuite.CHACHA20, AeadLimits.DEFAULT, false);
        assertThat(pair.deliverHandshake(pair.server(), another.handshakeMessage(another.client())))
                .isEqualTo(HandshakeAction.DROP);
        assertThat(pair.decode(pair.server(), pair.encrypt(pair.client(), TEXT)))
                .isEqualTo(DecodeResult.MESSAGE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldAcceptEncryptedMessageAsFinishDespiteReplayedHello(final boolean isBefore) {
        final AeadTransformPair pair = pairWithReplayedHello(isBefore);
        final byte[] encrypted = pair.encrypt(pair.client(), TEXT);
        final byte[] forged = encrypted.clone();
        forged[forged.length / 2] ^= 1;

        assertThat(pair.decode(pair.server(), forged)).isEqualTo(DecodeResult.DROPPED);
        assertThat(pair.decode(pair.server(), encrypted)).isEqualTo(DecodeResult.MESSAGE);
        assertThat(pair.decode(pair.server(), encrypted)).isEqualTo(DecodeResult.DROPPED);
        assertThat(pair.decode(pair.client(), pair.encrypt(pair.server(), TEXT)))
                .isEqualTo(DecodeResult.MESSAGE);
    }

    /**
     * Returns a pair whose server has received both a replayed and a genuine HELLO repeatedly, and whose client has
     * received its REPLY.
     */
    private static AeadTransformPair pairWithReplayedHello(final boolean isBefore) {
        final AeadTransformPair earlier = new AeadTransformPair(AeadCipherSuite.CHACHA20, AeadLimits.DEFAULT, false);
        final AeadTransformPair pair = new AeadTransformPair(AeadCipherSuite.CHACHA20, AeadLimits.DEFAULT, false);
        final byte[] replayed = earlier.handshakeMessage(earlier.client());
        final byte[] hello = pair.handshakeMessage(pair.client());
        if (isBefore) {
            assertThat(pair.deliverHandshake(pair.server(), replayed)).isEqualTo(HandshakeAction.SEND);
            assertThat(pair.deliverHandshake(pair.client(), pair.handshakeMessage(pair.server())))
                    .isEqualTo(HandshakeAction.DROP);
        }
        assertThat(pair.deliverHandshake(pair.server(), hello)).isEqualTo(HandshakeAction.SEND);
        final byte[] reply = pair.handshakeMessage(pair.server());
        assertThat(pair.deliverHandshake(pair.server(), replayed)).isEqualTo(HandshakeAction.SEND);
        assertThat(pair.handshakeMessage(pair.server())).isNotEqualTo(reply);
        assertThat(pair.deliverHandshake(pair.server(), hello)).isEqualTo(HandshakeAction.SEND);
        assertThat(pair.handshakeMessage(pair.server())).isEqualTo(reply);
        assertThat(pair.deliverHandshake(pair.client(), reply)).isEqualTo(HandshakeAction.SEND_AND_OPEN);
        assertThat(pair.deliverHandshake(pair.server(), replayed)).isEqualTo(HandshakeAction.SEND);
        return pair;
    }

    @Test
    void shouldAcceptEncryptedMessageInPlaceOfLostFinish() {
        final AeadTransformPair pair = new AeadTransformPair(AeadCipherSuite.CHACHA20, AeadLimits.DEFAULT, false);
        pair.deliverHandshake(pair.server(), pair.handshakeMessage(pair.client()));
        pair.deliverHandshake(pair.client(), pair.handshakeMessage(pair.server()));

        assertThat(pair.decode(pair.server(), pair.encrypt(pair.client(), TEXT)))
                .isEqualTo(DecodeResult.MESSAGE);
        assertThat(pair.deliverHandshake(pair.server(), pair.handshakeMessage(pair.client())))
                .isEqualTo(HandshakeAction.OPEN);
    }

    private static HandshakeAction rejection(final boolean isReliable) {
        return isReliable ? HandshakeAction.REJECT : HandshakeAction.DROP;
    }

    private static AeadConfig config(final AeadCipherSuite suite, final boolean isReliable) {
        return new AeadConfig(suite, AeadLimits.DEFAULT, isReliable, isReliable);
    }
}
