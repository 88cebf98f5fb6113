package io.fizeau.transports.framing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameWriterTest {
    private static final int BATCH_BYTES = 8 << 10;

    private final UnsafeBuffer source = new UnsafeBuffer(new byte[64 << 10]);

    @Test
    void shouldPutTheLengthLittleEndianBeforeTheMessage() {
        final FrameWriter writer = FrameWriter.direct(0);
        source.putBytes(10, new byte[] {7, 8, 9});
        assertThat(writer.grow(3)).isTrue();
        assertThat(writer.append(source, 10, 3)).isTrue();
        assertThat(bytesOf(writer.unwritten())).containsExactly(3, 0, 0, 0, 7, 8, 9);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 4, 5, 7})
    void shouldBufferWhatAGatheringWriteLeft(final int writtenBytes) {
        final FrameWriter writer = FrameWriter.direct(0);
        source.putBytes(10, new byte[] {7, 8, 9});
        writer.grow(3);
        assertThat(bytesOf(writer.prefix(3))).containsExactly(3, 0, 0, 0);
        writer.appendRemainder(source, 10, 3, writtenBytes);
        assertThat(bytesOf(writer.unwritten()))
                .isEqualTo(Arrays.copyOfRange(new byte[] {3, 0, 0, 0, 7, 8, 9}, writtenBytes, 7));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldEndEachMessageWithItsTrailer(final boolean isDirect) {
        final FrameWriter writer = isDirect ? FrameWriter.direct(BATCH_BYTES) : FrameWriter.onHeap(BATCH_BYTES);
        source.putBytes(10, new byte[] {1, 2, 3, 4, 5, 6});
        assertThat(writer.setTrailer(message -> message.get() + message.get() + 256 * message.remaining()))
                .isTrue();
        writer.grow(2);

        assertThat(writer.append(source, 10, 2)).isTrue();
        assertThat(writer.appendAll(source, 12, 2, 2)).isEqualTo(2);
        assertThat(bytesOf(writer.unwritten()))
                .containsExactly(
                        6, 0, 0, 0, 1, 2, 3, 0, 0, 0, 6, 0, 0, 0, 3, 4, 7, 0, 0, 0, 6, 0, 0, 0, 5, 6, 11, 0, 0, 0);
        assertThat(writer.unframed().setTrailer(message -> 0)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 4, 5, 7, 9, 11})
    void shouldBufferWhatAGatheringWriteLeftOfATrailer(final int writtenBytes) {
        final FrameWriter writer = FrameWriter.direct(0);
        source.putBytes(10, new byte[] {7, 8, 9});
        final ByteBuffer message = ByteBuffer.wrap(source.byteArray(), 10, 3);
        writer.setTrailer(bytes -> 0x01020300 + bytes.get());
        writer.grow(3);
        assertThat(bytesOf(writer.prefix(3))).containsExactly(7, 0, 0, 0);
        assertThat(writer.trailerOf(message)).isEqualTo(0x01020307);
        assertThat(message.position()).isEqualTo(10);
        writer.appendRemainder(source, 10, 3, writtenBytes);
        assertThat(bytesOf(writer.unwritten()))
                .isEqualTo(Arrays.copyOfRange(new byte[] {7, 0, 0, 0, 7, 8, 9, 7, 3, 2, 1}, writtenBytes, 11));
    }

    @Test
    void shouldNotAllocateBeforeFirstMessage() {
        assertThat(FrameWriter.direct(BATCH_BYTES).append(source, 0, 0)).isFalse();
        assertThat(FrameWriter.direct(BATCH_BYTES).isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldBatchUpToBatchSize(final boolean isDirect) {
        final FrameWriter writer = isDirect ? FrameWriter.direct(BATCH_BYTES) : FrameWriter.onHeap(BATCH_BYTES);
        int count = 0;
        while (writer.append(source, 0, 28) || (writer.grow(28) && writer.append(source, 0, 28))) {
            count++;
        }
        assertThat(count).isEqualTo(BATCH_BYTES / 32);
        assertThat(writer.unwrittenBytes()).isEqualTo(BATCH_BYTES);
    }

    @Test
    void shouldAcceptMessageAboveBatchSizeWhenEmpty() {
        final FrameWriter writer = FrameWriter.direct(BATCH_BYTES);
        assertThat(writer.grow(1)).isTrue();
        assertThat(writer.append(source, 0, 1)).isTrue();
        assertThat(writer.grow(50_000)).isFalse();
        assertThat(writer.onWritten(5)).isTrue();
        assertThat(writer.grow(50_000)).isTrue();
        assertThat(writer.append(source, 0, 50_000)).isTrue();
        assertThat(writer.unwrittenBytes()).isEqualTo(50_004);
    }

    @Test
    void shouldKeepRemainderOfPartialWrite() {
        final FrameWriter writer = FrameWriter.onHeap(0);
        source.putBytes(0, new byte[] {1, 2, 3, 4});
        writer.grow(4);
        writer.append(source, 0, 4);
        assertThat(writer.onWritten(6)).isFalse();
        assertThat(bytesOf(writer.unwritten())).containsExactly(3, 4);
        assertThat(writer.onWritten(2)).isTrue();
        assertThat(writer.isEmpty()).isTrue();
    }

    @Test
    void shouldKeepBufferedBytesWhenGrowing() {
        final FrameWriter writer = FrameWriter.direct(64 << 10);
        for (int i = 0; i < 1_000; i++) {
            source.putInt(0, i);
            if (!writer.append(source, 0, 4)) {
                assertThat(writer.grow(4)).isTrue();
                assertThat(writer.append(source, 0, 4)).isTrue();
            }
        }
        final UnsafeBuffer written = new UnsafeBuffer(writer.unwritten());
        for (int i = 0; i < 1_000; i++) {
            assertThat(written.getInt(8 * i + 4)).isEqualTo(i);
        }
    }

    @Test
    void shouldAcceptOnlyMatchingPreface() {
        final byte[] preface = Framing.preface(1 << 20);
        assertThat(preface).hasSize(Framing.PREFACE_BYTES);
        for (int prefixLength = 0; prefixLength < preface.length; prefixLength++) {
            final byte[] start = Arrays.copyOf(preface, prefixLength);
            assertThat(check(start, preface)).isEqualTo(PrefaceStatus.INCOMPLETE);
        }
        assertThat(check(preface, preface)).isEqualTo(PrefaceStatus.VALID);
        assertThat(check(Framing.preface(2 << 20), preface)).isEqualTo(PrefaceStatus.INVALID);
        assertThat(check(new byte[] {'F', 'X'}, preface)).isEqualTo(PrefaceStatus.INVALID);
        assertThat(check(new byte[] {5, 0, 0, 0}, preface)).isEqualTo(PrefaceStatus.INVALID);
    }

    private static PrefaceStatus check(final byte[] received, final byte[] expected) {
        final ReceiveBuffer in = ReceiveBuffer.onHeap(16);
        in.writableBuffer().put(received);
        in.advanceWriterIndex(received.length);
        return Framing.checkPreface(in, expected);
    }

    private static byte[] bytesOf(final ByteBuffer buffer) {
        final byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }
}
