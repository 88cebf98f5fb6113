package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HOSTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.IMPAIR;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PATH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.suite.Suites;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PathPlanTest {
    private static final Experiment ON_HOSTS = Experiment.ofSuites().with(HOSTS, List.of("a", "b"));

    @ParameterizedTest
    @ValueSource(strings = {"delay=30ms:rate=100mbit:queue=3m", "loss=1%:delay=1ms:rate=20mbit:queue=32k"})
    void shouldGiveEverySuiteTheSameTimesOnARealPathAsOnTheEmulatedLink(String path) {
        for (String suite : List.of("roundtrip", "openloop", "throughput", "security", "connections")) {
            Experiment experiment = Experiment.ofSuites()
                    .with(SUITES, List.of(suite))
                    .with(TRANSPORTS, List.of(suite.equals("security") ? "tls-nio" : "tcp-nio"));

            assertThat(times(experiment.with(HOSTS, List.of("a", "b")).withText(PATH, List.of(path))))
                    .as(suite)
                    .isEqualTo(times(experiment.with(IMPAIR, List.of(path))));
        }
    }

    @Test
    void shouldLengthenTheForksOnlyOnASlowPath() {
        assertThat(times(ON_HOSTS.withText(PATH, List.of("delay=12us:rate=20gbit+"))))
                .isEqualTo(times(ON_HOSTS));
        assertThat(times(ON_HOSTS.withText(PATH, List.of("delay=100us:rate=1gbit"))))
                .map(text -> text.replaceFirst(": .* x", ""))
                .containsExactlyInAnyOrder("roundtrip 600 ms measurement", "throughput 1500 ms measurement");
        assertThat(times(ON_HOSTS.withText(PATH, List.of("delay=10ms:rate=100mbit"))))
                .doesNotContainAnyElementsOf(times(ON_HOSTS));
    }

    @Test
    void shouldMeasureTheFirstTwoTablesOfTheDefaultRunBetweenHosts() {
        assertThat(ON_HOSTS.selectedPreset().name()).isEqualTo("overview");
        assertThat(Plans.plan(ON_HOSTS, Plans.HOST).rows())
                .map(row -> Suites.forPlanning(row.benchmark()).label())
                .containsOnly("roundtrip", "throughput");
    }

    @Test
    void shouldRejectAPathOnOneHost() {
        assertThatThrownBy(() -> Plans.plan(Experiment.ofSuites().withText(PATH, List.of("delay=1ms")), Plans.HOST))
                .hasMessageContaining("--path has no effect");
    }

    private static Set<String> times(Experiment experiment) {
        SuitePlan plan = Plans.plan(experiment, Plans.HOST);
        return plan.rows().stream()
                .map(row -> Suites.forPlanning(row.benchmark()).label() + ": "
                        + plan.timing(row).describe())
                .collect(Collectors.toSet());
    }
}
