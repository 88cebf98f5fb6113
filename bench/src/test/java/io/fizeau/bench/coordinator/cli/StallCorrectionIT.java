package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.metric.StallMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs black-box faults next to busy processes. Asserts only relations that additional load does not break. */
@Timeout(300)
class StallCorrectionIT {
    private static final String SLOW_SEND = "spin-2ms/client/closed/2";
    private static final String RARE_LOSS = "loss-0.4/client/open/2";

    @TempDir
    Path home;

    @Test
    void shouldNeitherHideSlowSendsNorAmplifyRareLoss() throws IOException, InterruptedException {
        assumeTrue(CpuAffinity.allowed().size() >= 2);
        try (FizeauProcess fizeau =
                FizeauProcess.start(home, "doctor", "--self-test", "--cases", SLOW_SEND + '|' + RARE_LOSS)) {
            assertThat(fizeau.exitStatus()).as(fizeau.err()).isIn(0, 1);
            assertThat(fizeau.out()).contains(SLOW_SEND, RARE_LOSS);
        }

        for (String file : List.of("stall-correction.csv", "stall-correction-sliced.csv")) {
            assertThat(value(file, SLOW_SEND, "rawP99Ns")).isGreaterThanOrEqualTo(2e6);
            assertThat(value(file, RARE_LOSS, "messages:lost")).isPositive();
            assertThat(value(file, SLOW_SEND, StallMetrics.FRACTION)).isGreaterThan(0.1);
            assertThat(value(file, SLOW_SEND, "correctedP99HighNs")).isGreaterThanOrEqualTo(2e6);
            assertThat(value(file, RARE_LOSS, "correctedP99LowNs"))
                    .isLessThanOrEqualTo(CorrectedLatency.MAX_POINT_RATIO * value(file, RARE_LOSS, "rawP99Ns"));
        }
    }

    private double value(String file, String caseName, String column) throws IOException {
        List<List<String>> rows = Files.readAllLines(home.resolve(".fizeau/self-test/" + file)).stream()
                .map(line -> List.of(line.split(",", -1)))
                .toList();
        String field = rows.stream()
                .filter(row -> row.get(0).equals(caseName))
                .findFirst()
                .orElseThrow()
                .get(rows.get(0).indexOf(column));
        assertThat(field).as("%s of %s", column, caseName).isNotEmpty();
        return Double.parseDouble(field);
    }
}
