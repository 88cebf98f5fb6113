package io.fizeau.studies.payload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.DryRun;
import io.fizeau.results.metric.MetricValue;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadPlanIT {

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run --suites codecs --sizes 64 | --sizes does not apply to the selected suites (codecs)",
                "run --suites compression --transports arq-selective | needs a TCP-based transport"
            })
    void shouldNameTheReasonOfARejection(String arguments, String reason) {
        assertThat(DryRun.of(home, arguments.split(" ")).error()).contains(reason);
    }

    @Test
    void shouldPrintABreakEvenOfZeroAsNever() {
        assertThat(MetricValue.of(PayloadSuites.BREAK_EVEN, 0).text()).isEqualTo("never");
    }
}
