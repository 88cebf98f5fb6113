package io.fizeau.studies.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.studies.payload.sbe.MessageHeaderEncoder;
import io.fizeau.studies.payload.sbe.OrderEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of every codec on the class path. */
@Timeout(60)
class CodecTest {
    private static final int OFFSET = 36;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OFFSET + 4_096]);

    static List<String> codecs() {
        return Codec.installed().stream().map(Codec::name).toList();
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void shouldRoundTripOrders(final String name) {
        final Codec codec = Codec.named(name);
        for (int seed = 0; seed < 1_000; seed++) {
            final Order order = Order.of(seed);
            final int length = codec.encode(order, buffer, OFFSET);

            assertThat(codec.decode(buffer, OFFSET, length)).as("seed %s", seed).isEqualTo(order);
            assertThat(codec.digest(buffer, OFFSET, length)).isEqualTo(order.digest());
        }
    }

    /** Decoding must return an order or throw a TransportException. Anything else would crash a server. */
    @ParameterizedTest
    @MethodSource("codecs")
    void shouldHandleTruncatedOrCorruptInput(final String name) {
        final Codec codec = Codec.named(name);
        int rejected = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            final int length = codec.encode(Order.of(seed), buffer, OFFSET);
            final long random = SplitMix64.mix(seed);
            final int index = Math.floorMod(random, length);
            int remainingLength = length;
            if ((seed & 1) == 0) {
                remainingLength = index;
            } else {
                buffer.putByte(OFFSET + index, (byte) (random >>> 40));
                buffer.putByte(OFFSET + Math.floorMod(random >>> 20, length), (byte) (random >>> 48));
            }
            rejected += isRejected(codec, remainingLength) ? 1 : 0;
        }
        assertThat(rejected).isPositive();
    }

    private boolean isRejected(final Codec codec, final int length) {
        try {
            codec.digest(buffer, OFFSET, length);
            assertThat(codec.decode(buffer, OFFSET, length)).isNotNull();
            return false;
        } catch (final TransportException e) {
            assertThat(e).hasMessageStartingWith(codec.name() + ": malformed order");
            return true;
        }
    }

    @Test
    void shouldDecodeLaterVersionIfFormatSupportsIt() {
        final Order order = Order.of(1);

        final Codec json = Codec.named("json");
        final byte[] text = new byte[json.encode(order, buffer, 0)];
        buffer.getBytes(0, text);
        final byte[] later = ("{\"added\":[1,2]," + new String(text, StandardCharsets.UTF_8).substring(1))
                .getBytes(StandardCharsets.UTF_8);
        assertThat(json.decode(new UnsafeBuffer(later), 0, later.length)).isEqualTo(order);

        final Codec protobuf = Codec.named("protobuf");
        final int length = protobuf.encode(order, buffer, 0);
        buffer.putByte(length, (byte) 0xa0); // field 100, a varint
        buffer.putByte(length + 1, (byte) 6);
        buffer.putByte(length + 2, (byte) 5);
        assertThat(protobuf.decode(buffer, 0, length + 3)).isEqualTo(order);

        final Codec sbe = Codec.named("sbe");
        final byte[] now = new byte[sbe.encode(order, buffer, 0)];
        buffer.getBytes(0, now);
        final int block = MessageHeaderEncoder.ENCODED_LENGTH + OrderEncoder.BLOCK_LENGTH;
        buffer.putShort(0, (short) (OrderEncoder.BLOCK_LENGTH + 8)); // one additional field
        buffer.putBytes(block + 8, Arrays.copyOfRange(now, block, now.length));
        assertThat(sbe.decode(buffer, 0, now.length + 8)).isEqualTo(order);

        final Codec manual = Codec.named("hand-written");
        final int bytes = manual.encode(order, buffer, 0);
        buffer.putByte(0, (byte) 2);
        assertThatThrownBy(() -> manual.decode(buffer, 0, bytes)).hasMessageContaining("the version is unknown");
    }

    @Test
    void shouldListCodecsForUnknownName() {
        assertThatThrownBy(() -> Codec.named("xml"))
                .hasMessageContaining("hand-written, sbe, protobuf, json, kryo, java");
    }
}
