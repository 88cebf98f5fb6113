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
                "run --suites balancing -- -p fault=dies | no steady state with this fault",
                "run --suites caching -- -p cache=200% | cache=200",
                "run --suites caching -- -p cache=10 | must be a percentage",
                "sweep --suites balancing | cannot be swept",
                "run --suites balancing -- -p load=much | must be a fraction"
            })
    void shouldNameTheReasonOfARejection(String arguments, String reason) {
        assertThat(DryRun.of(home, arguments.split(" ")).error()).contains(reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-- -p load=0.9 | 1 x 10 s measurement",
                "--duration 10s | 6 of 12 rows may be too short for a steady state: use '-- -r 10s' in place of",
                "-- -p policy=tied -p fault=slow -p load=0.933 -p clients=2 | 1 of 1 row may be too short",
                "--duration 20s | 1 x 10 s measurement",
                "-- -p load=0.9 -p service=exponential:100ms | use '-- -r 958s'"
            })
    void shouldDeriveTheDurationFromTheQueues(String options, String text) {
        assertThat(DryRun.of(home, ("run --suites balancing --rounds 2 " + options).split(" "))
                        .plan())
                .contains(text);
    }
}
