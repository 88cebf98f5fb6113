package io.fizeau.transports.framing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReceiveBufferTest {
    private static final int ANNOUNCED_BYTES = 1 << 20;
    private static final int MAX_GROWTHS = 40;

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 1_500, 65_536, ANNOUNCED_BYTES})
    void shouldGrowToAtMostTwiceTheReceivedBytes(final int maxChunkBytes) {
        final long seed = System.nanoTime();
        final Random random = new Random(seed);
        final ReceiveBuffer in = ReceiveBuffer.direct(0);
        int growths = 0;
        int receivedBytes = 0;
        while (receivedBytes < ANNOUNCED_BYTES) {
            final int before = in.capacity();
            in.ensureWritableUpTo(ANNOUNCED_BYTES - receivedBytes);
            growths += in.capacity() > before ? 1 : 0;
            assertThat(in.capacity())
                    .as("seed %d, %d came", seed, receivedBytes)
                    .isLessThanOrEqualTo(Math.max(1, 2 * receivedBytes));
            receivedBytes += put(in, receivedBytes, 1 + random.nextInt(maxChunkBytes));
        }
        assertThat(growths).as("seed %d", seed).isLessThan(MAX_GROWTHS);
        assertThat(in.available()).isEqualTo(ANNOUNCED_BYTES);
        for (int i = 0; i < ANNOUNCED_BYTES; i++) {
            if (in.peek(i) != (byte) i) {
                assertThat(in.peek(i)).as("seed %d, byte %d", seed, i).isEqualTo((byte) i);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1_000, ANNOUNCED_BYTES / 2})
    void shouldCompactInsteadOfGrowingWhenMessageFits(final int remainingBytes) {
        final ReceiveBuffer in = ReceiveBuffer.onHeap(ANNOUNCED_BYTES);
        put(in, 0, ANNOUNCED_BYTES);
        in.skip(ANNOUNCED_BYTES - remainingBytes);
        final byte[] array = in.array();
        in.ensureWritableUpTo(ANNOUNCED_BYTES - remainingBytes);
        assertThat(in.array()).isSameAs(array);
        assertThat(in.capacity() - in.writerIndex()).isGreaterThanOrEqualTo(ANNOUNCED_BYTES - remainingBytes);
        for (int i = 0; i < remainingBytes; i++) {
            assertThat(in.peek(i)).isEqualTo((byte) (ANNOUNCED_BYTES - remainingBytes + i));
        }
    }

    /** Appends as many bytes as fit. Each byte is derived from its stream offset. */
    private static int put(final ReceiveBuffer in, final int from, final int wanted) {
        final int count = Math.min(Math.min(wanted, ANNOUNCED_BYTES - from), in.capacity() - in.writerIndex());
        assertThat(count).isPositive();
        final byte[] chunk = new byte[count];
        for (int i = 0; i < count; i++) {
            chunk[i] = (byte) (from + i);
        }
        in.writableBuffer().put(chunk);
        in.advanceWriterIndex(count);
        return count;
    }
}
