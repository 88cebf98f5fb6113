package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import java.util.HashSet;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageBlockTest {
    private static final int RUN_ID = 7;
    private static final int MESSAGES = 2_000;

    @ParameterizedTest
    @ValueSource(ints = {32, 33, 40, 128, 136, 2_048, 2_049, 5_000})
    void shouldHoldTheHeadersThatSingleWritesGive(int bytes) {
        MessageBlock block = block("tcp-nio", bytes);
        UnsafeBuffer expected = new UnsafeBuffer(new byte[BenchmarkFrame.HEADER_BYTES]);
        for (int phase = 1; phase <= 3; phase++) {
            block.begin(phase, MessageCheck.SEQUENCE);
            for (long sequence = 0; sequence < MESSAGES; sequence++) {
                BenchmarkFrame.writeHeader(expected, 0, RUN_ID, phase, sequence, 0, bytes);
                int offset = block.offsetOf(sequence);

                assertThat(new UnsafeBuffer(block.buffer(), offset, expected.capacity()).compareTo(expected))
                        .as("message %d", sequence)
                        .isZero();
            }
            block.timeOwnLoopNs(MESSAGES);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 128, 136, 5_000})
    void shouldNotRepeatAPayloadThatCouldBeCompressed(int bytes) {
        MessageBlock block = block("tcp-nio+deflate", bytes);
        block.begin(1, MessageCheck.SEQUENCE);
        Set<Long> lastWords = new HashSet<>();
        for (long sequence = 0; sequence < MESSAGES; sequence++) {
            int offset = block.offsetOf(sequence);
            lastWords.add(block.buffer().getLong(offset + bytes - Long.BYTES));
        }

        assertThat(lastWords).hasSize(MESSAGES);
    }

    private static MessageBlock block(String spec, int bytes) {
        return MessageBlock.of(
                new LoadSettings(
                        bytes, Transports.installed().resolve(spec).guarantees(), IdleMode.YIELD, Long.MAX_VALUE),
                RUN_ID);
    }
}
