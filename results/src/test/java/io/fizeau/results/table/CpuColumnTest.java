package io.fizeau.results.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.StoredSuites;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.SuiteDescriptor;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client uses 700 ns of CPU time per message, and the server 800 ns. */
class CpuColumnTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        // suite, message interval in ns, busy fraction of each side, heading, total
        "openloop, 800, 0.2, CPU, 188 %",
        "openloop, 800, 0.8, CPU/msg, 1.50 us",
        "roundtrip, 800, 0.4, CPU/msg, 1.50 us",
        "roundtrip, 800, 0.01, CPU, 188 %",
        "roundtrip, 80000, 0.01, CPU/msg, 1.50 us"
    })
    void shouldShowAShareOnlyWhereAThreadMostlySpinsIdle(
            String suite, double intervalNs, double busy, String heading, String total) {
        SuiteRunBuilder run = new SuiteRunBuilder(directory);
        addRow(run, suite, "tcp-nio", intervalNs, busy);

        assertThat(text(run, true)).contains(' ' + heading + "  ", ' ' + total + ' ');
    }

    @Test
    void shouldHaveOneUnit() {
        SuiteRunBuilder run = new SuiteRunBuilder(directory);
        addRow(run, "roundtrip", "tcp-nio", 800, 0.01);
        addRow(run, "roundtrip", "tcp-blocking", 80_000, 0.01);

        assertThat(text(run, true)).contains("188 %", " 1.9 %").doesNotContain("1.50 us");
        assertThat(text(run, false)).contains("88 %/100 %").doesNotContain("700 ns");
    }

    private static void addRow(SuiteRunBuilder run, String label, String transport, double intervalNs, double busy) {
        SuiteDescriptor suite = StoredSuites.ALL.stream()
                .filter(each -> each.label().equals(label))
                .findFirst()
                .orElseThrow();
        run.counters(Map.of(
                        Counter.MESSAGE_INTERVAL.metric(), intervalNs,
                        Counter.CLIENT_BUSY.metric(), busy,
                        Counter.SERVER_BUSY.metric(), busy))
                .row(suite, Map.of("transport", transport), 1);
    }

    private static String text(SuiteRunBuilder run, boolean isAbridged) {
        return OutputFormat.TEXT.render(RunTable.of(RunReader.read(run.write())), isAbridged);
    }
}
