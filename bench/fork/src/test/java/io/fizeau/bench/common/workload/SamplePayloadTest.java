package io.fizeau.bench.common.workload;

import static io.fizeau.core.message.BenchmarkFrame.HEADER_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SamplePayloadTest {
    @TempDir
    Path directory;

    @Test
    void shouldIgnoreTheNamesAndTheOrderOfFiles() throws IOException {
        Path first = Files.writeString(directory.resolve("a"), "zzz");
        Path second = Files.writeString(directory.resolve("b"), "aa");

        assertThat(SamplePayload.read(List.of(first, second)).id())
                .isEqualTo(SamplePayload.read(List.of(second, first)).id());
    }

    @Test
    void shouldCoverAllFilesInTheFirstMessagesOfEveryPhase() throws IOException {
        for (int file = 0; file < 4; file++) {
            byte[] content = new byte[1 << 20];
            Arrays.fill(content, (byte) file);
            Files.write(directory.resolve("file" + file), content);
        }
        MessageSource source = SamplePayload.read(List.of(directory)).newSource(8_192);

        byte[] phase = read(source, 8_192, 40);
        int[] counts = new int[4];
        for (byte file : phase) {
            counts[file]++;
        }
        assertThat(Arrays.stream(counts).mapToObj(count -> (double) count / phase.length))
                .allMatch(share -> share > 0.2 && share < 0.3);
        source.restart();
        assertThat(read(source, 8_192, 40)).isEqualTo(phase);
    }

    @ParameterizedTest
    @CsvSource({"100,1", "100,41", "100,1000", "5000,1", "5000,12", "4096,6", "1,9000"})
    void shouldSendEveryByteOnceBeforeItRepeats(int payloadBytes, int messageCount) throws IOException {
        byte[] content = new byte[payloadBytes * messageCount];
        new Random(1).nextBytes(content);
        SamplePayload samples = SamplePayload.read(List.of(Files.write(directory.resolve("a"), content)));

        byte[] sent = read(samples.newSource(HEADER_BYTES + payloadBytes), HEADER_BYTES + payloadBytes, messageCount);

        Arrays.sort(sent);
        Arrays.sort(content);
        assertThat(sent).isEqualTo(content);
    }

    private static byte[] read(MessageSource source, int messageBytes, int count) {
        int payloadBytes = messageBytes - HEADER_BYTES;
        byte[] payloads = new byte[count * payloadBytes];
        for (int i = 0; i < count; i++) {
            source.next(messageBytes).getBytes(HEADER_BYTES, payloads, i * payloadBytes, payloadBytes);
            source.onSent(messageBytes);
        }
        return payloads;
    }
}
