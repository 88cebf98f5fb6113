package io.fizeau.results.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadNoteTest {
    @ParameterizedTest
    @CsvSource({"3020, true", "40, false", "200, false"})
    void shouldReportARewriteThatOnlyOneRowPaysFor(double harnessNs, boolean isReported, @TempDir Path directory) {
        RunFolderBuilder run = new RunFolderBuilder(directory)
                .transport("tcp-nio", "spinning", "uncompressed")
                .transport("other", "spinning");
        Map.of("tcp-nio", 20.0, "other", harnessNs)
                .forEach((transport, timeNs) -> run.customMetrics(
                        0,
                        "ThroughputBenchmark.oneWay",
                        Map.of("transport", transport, "messageBytes", "65536"),
                        5e4,
                        Map.of("harness:time.norm", timeNs, "messages:interval", 2e4)));

        String text = OutputFormat.MARKDOWN.render(RunTable.of(RunReader.read(run.write())), true);

        assertThat(text.contains("other may compress")).as(text).isEqualTo(isReported);
    }
}
