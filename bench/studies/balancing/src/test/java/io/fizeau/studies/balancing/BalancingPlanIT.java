package io.fizeau.studies.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.DryRun;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BalancingPlanIT {

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run --suites balancing --server thread | --server thread does not apply to suite balancing",
                "run --flamegraph --suites roundtrip,balancing | does not apply to suite balancing",
                "run --suites balancing -- -p load=much | must be numbers"
            })
    void shouldNameTheReasonOfARejection(String arguments, String reason) {
        assertThat(DryRun.of(home, arguments.split(" ")).error()).contains(reason);
    }
}
