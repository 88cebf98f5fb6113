package io.fizeau.bench.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.core.registry.Transports;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanTest {
    @Test
    void shouldSelectTheParametersOfTheUserButNotThoseOfThePreset() {
        Experiment experiment = Experiment.ofSuites().with(ExperimentKeys.SUITES, List.of("openloop", "throughput"));

        assertThat(selectedParams(experiment)).isEmpty();
        assertThat(selectedParams(experiment.withJmh(List.of("-p", "service=constant:1ms", "-p", "connections=4"))))
                .containsExactly("connections", "service");
    }

    @Test
    void shouldSelectTheArrivalsOfASweepUnlessTheyAreTheDefault() {
        assertThat(selectedParams(Experiment.ofSweep())).isEmpty();
        assertThat(selectedParams(Experiment.ofSweep().with(ExperimentKeys.ARRIVALS, List.of("poisson"))))
                .containsExactly("arrivals");
    }

    private static List<String> selectedParams(Experiment experiment) {
        SuitePlanner planner =
                new SuitePlanner(BenchmarkCatalog.installed(), variant -> Transports.installed(), PlannedWorkload.NONE);
        return Planner.plan(experiment.with(ExperimentKeys.TRANSPORTS, List.of("tcp-nio")), planner, Plans.HOST)
                .selectedParams();
    }
}
