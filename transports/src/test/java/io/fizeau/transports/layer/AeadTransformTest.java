package io.fizeau.transports.layer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.layer.DecodeResult;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests encryption and decryption after the handshake. */
final class AeadTransformTest {
    private static final byte[] TEXT = "a message that nobody else has to read".getBytes(StandardCharsets.US_ASCII);

    @ParameterizedTest
    @EnumSource(AeadCipherSuite.class)
    void shouldRoundTripAnySizeAndBufferType(final AeadCipherSuite suite) {
        final AeadTransformPair pair = new AeadTransformPair(suite, AeadLimits.DEFAULT, true).completeHandshake();
        final long seed = System.nanoTime();
        final Random random = new Random(seed);
        for (final int length : new int[] {0, 1, 15, 16, 17, 255, 1_024, 16_384, 70_000}) {
            final byte[] plain = new byte[length];
            random.nextBytes(plain);
            for (final boolean isOnHeap : new boolean[] {true, false}) {
                final UnsafeBuffer message = buffer(isOnHeap, length + 7);
                message.putBytes(5, plain);
                final UnsafeBuffer out = new UnsafeBuffer(new byte[length + 40], 3, length + 37);
                final int encryptedBytes = pair.client().encode(message, 5, length, out);
                pair.client().onAccepted();
                final UnsafeBuffer received = buffer(!isOnHeap, encryptedBytes + 20);
                received.putBytes(11, out, 0, encryptedBytes);
                final UnsafeBuffer decrypted = new UnsafeBuffer(0, 0);

                assertThat(pair.server().decode(received, 11, encryptedBytes, decrypted))
                        .as("seed %d", seed)
                        .isEqualTo(DecodeResult.MESSAGE);

                final byte[] actual = new byte[decrypted.capacity()];
                decrypted.getBytes(0, actual);
                assertThat(actual).as("seed %d", seed).isEqualTo(plain);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(AeadCipherSuite.class)
    void shouldHidePlaintextAndNeverRepeatCiphertext(final AeadCipherSuite suite) {
        final AeadTransformPair pair = new AeadTransformPair(suite, AeadLimits.DEFAULT, true).completeHandshake();

        final byte[] first = pair.encrypt(pair.client(), TEXT);
        final byte[] second = pair.encrypt(pair.client(), TEXT);
        final byte[] back = pair.encrypt(pair.server(), TEXT);

        for (final byte[] encrypted : List.of(first, second, back)) {
            assertThat(new String(encrypted, StandardCharsets.ISO_8859_1)).doesNotContain("mess", "read");
        }
        assertThat(ciphertext(first)).isNotEqualTo(ciphertext(second)).isNotEqualTo(ciphertext(back));
    }

    @ParameterizedTest
    @EnumSource(AeadCipherSuite.class)
    void shouldDropTamperedMessageAndAcceptOriginal(final AeadCipherSuite suite) {
        final AeadTransformPair pair = new AeadTransformPair(suite, AeadLimits.DEFAULT, false).completeHandshake();
        final byte[] encrypted = pair.encrypt(pair.client(), TEXT);
        for (int i = 0; i < encrypted.length; i++) {
            encrypted[i] ^= 4;
            final boolean isTypeByte = i == AeadWireFormat.HEADER_BYTES - 1;
            assertThat(pair.decode(pair.server(), encrypted)).as("byte %d", i).isEqualTo(DecodeResult.DROPPED);
            assertThat(AeadTransformPair.rejectionReason(pair.server()))
                    .isEqualTo(
                            isTypeByte
                                    ? "invalid AEAD message type"
                                    : "authentication failed: tampered message or wrong key");
            encrypted[i] ^= 4;
        }
        for (int length = 0; length < encrypted.length; length++) {
            assertThat(pair.decode(pair.server(), java.util.Arrays.copyOf(encrypted, length)))
                    .isEqualTo(DecodeResult.DROPPED);
        }

        assertThat(pair.decode(pair.server(), encrypted)).isEqualTo(DecodeResult.MESSAGE);
        assertThat(pair.decrypted()).isEqualTo(TEXT);
    }

    @ParameterizedTest
    @EnumSource(AeadCipherSuite.class)
    void shouldDropReplaysOnUnorderedTransport(final AeadCipherSuite suite) {
        final AeadTransformPair pair =
                new AeadTransformPair(suite, AeadTransformPair.SMALL_LIMITS, false).completeHandshake();
        final List<byte[]> encrypted = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) { // spans two key updates
            encrypted.add(pair.encrypt(pair.client(), TEXT));
        }
        final long seed = System.nanoTime();
        final Random random = new Random(seed);
        for (int from = 0; from < encrypted.size(); from += 500) { // out of order, but not by more than the window
            Collections.shuffle(encrypted.subList(from, from + 500), random);
        }
        for (int i = 0; i < encrypted.size(); i++) {
            assertThat(pair.decode(pair.server(), encrypted.get(i)))
                    .as("seed %d, %d", seed, i)
                    .isEqualTo(DecodeResult.MESSAGE);
            final byte[] replayed = encrypted.get(random.nextInt(i + 1));
            assertThat(pair.decode(pair.server(), replayed)).as("seed %d", seed).isEqualTo(DecodeResult.DROPPED);
            assertThat(pair.server().rejectionReason()).isNull();
        }
    }

    @ParameterizedTest
    @EnumSource(AeadCipherSuite.class)
    void shouldRecoverAfterLosingWholeEpoch(final AeadCipherSuite suite) {
        final AeadTransformPair pair =
                new AeadTransformPair(suite, AeadTransformPair.SMALL_LIMITS, false).completeHandshake();
        pair.decode(pair.server(), pair.encrypt(pair.client(), TEXT));
        for (int i = 0; i < 5_000; i++) {
            pair.encrypt(pair.client(), TEXT);
        }

        assertThat(pair.decode(pair.server(), pair.encrypt(pair.client(), TEXT)))
                .isEqualTo(DecodeResult.MESSAGE);
    }

    @ParameterizedTest
    @EnumSource(AeadCipherSuite.class)
    void shouldDetectRemovedMessageOnOrderedTransport(final AeadCipherSuite suite) {
        final AeadTransformPair pair = new AeadTransformPair(suite, AeadLimits.DEFAULT, true).completeHandshake();
        assertThat(pair.decode(pair.server(), pair.encrypt(pair.client(), TEXT)))
                .isEqualTo(DecodeResult.MESSAGE);
        pair.encrypt(pair.client(), TEXT);

        assertThat(pair.decode(pair.server(), pair.encrypt(pair.client(), TEXT)))
                .isEqualTo(DecodeResult.REJECTED);
    }

    @ParameterizedTest
    @EnumSource(AeadCipherSuite.class)
    void shouldRejectReplayOnOrderedTransport(final AeadCipherSuite suite) {
        final AeadTransformPair pair = new AeadTransformPair(suite, AeadLimits.DEFAULT, true).completeHandshake();
        final byte[] encrypted = pair.encrypt(pair.client(), TEXT);
        assertThat(pair.decode(pair.server(), encrypted)).isEqualTo(DecodeResult.MESSAGE);

        assertThat(pair.decode(pair.server(), encrypted)).isEqualTo(DecodeResult.REJECTED);
        assertThat(AeadTransformPair.rejectionReason(pair.server())).isEqualTo("the message was replayed");
    }

    @ParameterizedTest
    @EnumSource(AeadCipherSuite.class)
    void shouldUseNewNonceAfterBackPressure(final AeadCipherSuite suite) {
        final AeadTransformPair pair = new AeadTransformPair(suite, AeadLimits.DEFAULT, true).completeHandshake();
        final byte[] backPressured = pair.encryptWithoutAccept(pair.client(), TEXT);
        final byte[] accepted = pair.encrypt(pair.client(), TEXT);

        assertThat(ciphertext(accepted)).isNotEqualTo(ciphertext(backPressured));
        assertThat(pair.decode(pair.server(), accepted)).isEqualTo(DecodeResult.MESSAGE);
        assertThat(pair.decode(pair.server(), pair.encrypt(pair.client(), TEXT)))
                .isEqualTo(DecodeResult.MESSAGE);
    }

    @ParameterizedTest
    @EnumSource(AeadCipherSuite.class)
    void shouldRejectReflectedMessage(final AeadCipherSuite suite) {
        final AeadTransformPair pair = new AeadTransformPair(suite, AeadLimits.DEFAULT, true).completeHandshake();

        assertThat(pair.decode(pair.client(), pair.encrypt(pair.client(), TEXT)))
                .isEqualTo(DecodeResult.REJECTED);
    }

    @ParameterizedTest
    @EnumSource(AeadCipherSuite.class)
    void shouldRejectMessageFromAnotherConnection(final AeadCipherSuite suite) {
        final AeadTransformPair pair = new AeadTransformPair(suite, AeadLimits.DEFAULT, true).completeHandshake();
        final AeadTransformPair other = new AeadTransformPair(suite, AeadLimits.DEFAULT, true).completeHandshake();

        assertThat(pair.decode(pair.server(), other.encrypt(other.client(), TEXT)))
                .isEqualTo(DecodeResult.REJECTED);
    }

    @ParameterizedTest
    @EnumSource(AeadCipherSuite.class)
    void shouldFailAtSequenceLimit(final AeadCipherSuite suite) {
        final AeadTransformPair pair = new AeadTransformPair(suite, new AeadLimits(11, 2), true).completeHandshake();
        for (int i = 0; i < 3; i++) {
            pair.decode(pair.server(), pair.encrypt(pair.client(), TEXT));
        }

        assertThatThrownBy(() -> pair.encrypt(pair.client(), TEXT))
                .isInstanceOf(TransportException.class)
                .hasMessage("this connection has reached its limit of 3 encrypted messages: open a new one");
    }

    private static UnsafeBuffer buffer(final boolean isOnHeap, final int length) {
        return isOnHeap
                ? new UnsafeBuffer(new byte[length + 2], 2, length)
                : new UnsafeBuffer(ByteBuffer.allocateDirect(length));
    }

    private static byte[] ciphertext(final byte[] encrypted) {
        return java.util.Arrays.copyOfRange(encrypted, AeadWireFormat.HEADER_BYTES, encrypted.length);
    }
}
