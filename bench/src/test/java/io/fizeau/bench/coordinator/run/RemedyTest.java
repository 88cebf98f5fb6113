package io.fizeau.bench.coordinator.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemedyTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(textBlock = """
            tcp-nio?noDelay=false,     32,   UNKNOWN,  0,   noDelay=true
            tcp-nio,                   4096, UNKNOWN,  0,   ''
            aeron-udp,                 4096, SENDER,   0,   mtu=11k
            aeron-udp,                 1400, SENDER,   0,   mtu=11k
            aeron-udp,                 1376, SENDER,   0,   ''
            aeron-udp?group=multicast, 1024, RECEIVER, 0.5, fc=max
            aeron-udp?group=multicast, 1024, RECEIVER, 0,   ''
            aeron-udp,                 1024, RECEIVER, 0.5, ''
            """)
    void shouldTryOnlyASettingThatApplies(
            String spec, String bytes, Bottleneck bottleneck, double blockingQueue, String expected)
            throws IOException {
        RowKey key = new RowKey("any", Map.of("transport", spec, "messageBytes", bytes));
        Path results = Files.writeString(folder.resolve("jmh.json"), """
                [{"benchmark": "any", "mode": "thrpt", "threads": 1, "forks": 1,
                  "primaryMetric": {"score": 1, "scoreUnit": "ops/s", "rawData": [[1]]},
                  "secondaryMetrics": {"queue:blocking": {"score": %s, "scoreUnit": "fraction", "rawData": [[%s]]}}}]
                """.formatted(blockingQueue, blockingQueue));
        Row row = new Row(
                key,
                RunReader.read(results).rows().get(0).forks(),
                Optional.of(TransportSuites.OPEN_LOOP.descriptor()));

        List<Remedy> remedies =
                Remedy.of(row, bottleneck, Transports.installed().resolve(spec));

        assertThat(remedies.stream().map(Remedy::text).collect(Collectors.joining(" ")))
                .isEqualTo(expected);
        assertThat(remedies).allMatch(remedy -> remedy.testsDiagnosis() == (bottleneck == Bottleneck.RECEIVER));
    }
}
