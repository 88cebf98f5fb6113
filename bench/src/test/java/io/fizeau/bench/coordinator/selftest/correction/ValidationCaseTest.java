package io.fizeau.bench.coordinator.selftest.correction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.coordinator.selftest.fault.FaultAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.metric.CorrectedLatency;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidationCaseTest {
    @Test
    void shouldSelectAllDefaultOrMatchingCases() {
        assertThat(select(".")).extracting(ValidationCase::name).hasSize(96).doesNotHaveDuplicates();
        assertThat(ValidationCase.select(List.of())).hasSize(10);
        assertThat(select("gc/server/open/4")).hasSize(1);
        assertThatThrownBy(() -> select("loss.*closed")).isInstanceOf(TransportException.class);
    }

    @Test
    void shouldPredictP99OfSimulatedQueue() {
        long rttNs = 10_000;
        long loggedPauseNs = 8_000_000;
        for (ValidationCase each : select("/0$")) {
            FaultWorkload workload = each.workload();
            long pauseNs = workload.action() == FaultAction.SPIN ? workload.pauseUs() * 1_000L : loggedPauseNs;
            LatencyRecorder simulated = LatencyRecorder.withoutEpisodes();
            long waitNs = 0;
            for (int i = 0; i < 10_000; i++) {
                waitNs = workload.isOpenLoop() ? Math.max(0, waitNs - 500_000) : 0;
                if (workload.pauseEvery() > 0 && i % workload.pauseEvery() == 0) {
                    waitNs += pauseNs;
                }
                boolean isLost = workload.dropEvery() > 0 && i % workload.dropEvery() == 0;
                simulated.record(isLost ? 200_000_000 : waitNs + rttNs);
            }

            assertThat(workload.expectedP99Ns(constant(rttNs), constant(loggedPauseNs)))
                    .as(workload.name())
                    .isCloseTo((double) simulated.drain().percentileNs(99), withinPercentage(0.5));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "75, 75, POINT",
        "125, 125, POINT",
        "74, 74, FAILED",
        "126, 126, FAILED",
        "100, 900, RANGE",
        "101, 900, FAILED",
        "110, 900, FAILED",
        "10, 90, FAILED"
    })
    void shouldCompareCorrectedWithExpectedP99(double lowNs, double highNs, ValidationOutcome expected) {
        assertThat(result(Optional.of(new CorrectedLatency(lowNs, highNs))).outcome())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"loss-0.4/, 10, UNDETERMINED", "loss-0.4/, 900, FAILED", "loss-2/, 10, FAILED", "thread/, 10, FAILED"})
    void shouldBeUndeterminedOnlyAtNoiseFloor(String fault, double shownNs, ValidationOutcome expected) {
        Optional<CorrectedLatency> shown = Optional.of(new CorrectedLatency(shownNs, shownNs));

        assertThat(new CaseResult(select(fault).get(0), 100, 100, 100, shown, Map.of()).outcome())
                .isEqualTo(expected);
    }

    @Test
    void shouldNotCountAMatchingRawValueAsAPass() {
        assertThat(new ValidationTable(List.of(result(Optional.empty()))).markdown())
                .contains("1 case: 0 point, 0 range, 0 undetermined, 1 uncorrected, 0 failed.");
    }

    @Test
    void shouldProvideTheLayerOnlyWhileThePluginIsInstalled() throws IOException {
        try (FaultPlugin plugin = new FaultPlugin()) {
            Transports transports = Transports.installed();
            assertThat(plugin.controlFile()).exists();
            assertThat(select("/0$"))
                    .allSatisfy(each -> assertThat(transports
                                    .resolve(each.workload().transportSpec())
                                    .guarantees()
                                    .has(Guarantee.RELIABLE))
                            .isEqualTo(each.workload().dropEvery() == 0));
        }
        assertThat(Transports.installed().layers()).doesNotContainKey("fault");
    }

    private static CaseResult result(Optional<CorrectedLatency> corrected) {
        return new CaseResult(select(".").get(0), 100, 100, 100, corrected, Map.of());
    }

    private static List<ValidationCase> select(String regex) {
        return ValidationCase.select(List.of(Pattern.compile(regex)));
    }

    private static LatencyDistribution constant(long valueNs) {
        LatencyRecorder recorder = LatencyRecorder.withoutEpisodes();
        recorder.record(valueNs);
        return recorder.drain();
    }
}
