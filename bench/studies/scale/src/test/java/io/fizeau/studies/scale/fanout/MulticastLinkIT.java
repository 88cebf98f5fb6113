package io.fizeau.studies.scale.fanout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.core.transport.Availability;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metric;
import io.fizeau.transports.link.Links;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs multicast through the emulated switch, with losses that do not depend on timing. */
@Tag("release")
class MulticastLinkIT {
    @TempDir
    Path home;

    @Test
    void shouldLoseOnlyTheCopiesOfTheBadSubscriber() throws Exception {
        Availability tun = Links.named("tun").availability();
        assumeTrue(tun.isAvailable(), tun::reason);
        String command =
                "run --suites fanout --transports udp?group=multicast,aeron-udp?group=multicast --rates 200 --impair down.drops=150;151;170 --rounds 1 --out "
                        + home.resolve("runs") + " -- -wi 0 -r 2s -p subscribers=2 -p impaired=one -p deadline=5s";
        try (FizeauProcess process = FizeauProcess.start(home, command.split(" "))) {
            assertThat(process.exitStatus()).as(process.out() + process.err()).isZero();
        }

        try (Stream<Path> runs = Files.list(home.resolve("runs"))) {
            List<Row> rows = RunReader.read(
                            runs.filter(Files::isDirectory).findFirst().orElseThrow())
                    .rows();
            assertThat(rows).hasSize(2).allSatisfy(row -> {
                boolean isPlain = row.key().transport().startsWith("udp");
                assertThat(value(row, FanOutMetrics.MISSING_COPIES)).isZero();
                assertThat(value(row, FanOutMetrics.BAD_LOST)).isEqualTo(isPlain ? 3 : 0);
                assertThat(value(row, FanOutMetrics.BAD_GAPS)).isEqualTo(isPlain ? 2 : 0);
                assertThat(value(row, FanOutMetrics.RETRANSMISSIONS_PER_LOSS) > 0)
                        .isEqualTo(!isPlain);
                assertThat(value(row, FanOutMetrics.SENDER_BYTES)).isBetween(1024.0, 1500.0);
            });
        }
    }

    private static double value(Row row, Metric metric) {
        return RowMetrics.value(row, metric).value();
    }
}
