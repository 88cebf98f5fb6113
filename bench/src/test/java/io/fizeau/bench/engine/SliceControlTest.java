package io.fizeau.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.run.WorkloadLabel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates the control. The host's speed differs between lone forks, and is the same for the forks of a group. */
class SliceControlTest {
    private static final int TRIALS = 1_000;

    private final SplittableRandom random = new SplittableRandom(67);
    private final FakeForks forks = new FakeForks();

    @ParameterizedTest
    @CsvSource({
        "0.01, 1, 0, 0.02",
        "0.05, 1, 0, 0.02",
        "0.15, 1, 0, 0.02",
        "0.01, 1.065, 0.9, 1",
        "0.01, 1.15, 0.9, 1",
        "0.05, 1.25, 0.9, 1",
        "0.15, 1.7, 0.9, 1"
    })
    void shouldFindDistortionsAndKeepOtherSlices(double noise, double distortion, double min, double max) {
        double fraction = IntStream.range(0, TRIALS)
                        .filter(trial -> dropsSlices(noise, distortion))
                        .count()
                / (double) TRIALS;

        assertThat(fraction).isBetween(min, max);
    }

    @ParameterizedTest
    @CsvSource({
        "false, 0.05, 1, 0, 0.01",
        "false, 0.13, 1, 0, 0.05",
        "false, 0.05, 1.25, 0.95, 1",
        "false, 0.13, 1.25, 0.9, 1",
        "false, 0.13, 1.43, 0.99, 1",
        "true, 0.13, 1, 0, 0.07",
        "true, 0.13, 1.08, 0.85, 1",
        "true, 0.13, 1.13, 0.99, 1"
    })
    void shouldKeepTheSlicesOfServersOnlyIfTheyHideNoWait(
            boolean knowsServerCpu, double noise, double distortion, double min, double max) {
        DoubleSupplier host = () -> Math.exp(noise * random.nextGaussian());
        int dropCount = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            SliceControl control = new SliceControl();
            SliceControl.Conclusion conclusion;
            do {
                double shared = host.getAsDouble();
                conclusion = control.add(
                        servers(knowsServerCpu, 1, shared, shared),
                        servers(knowsServerCpu, distortion, host.getAsDouble(), host.getAsDouble()));
            } while (conclusion.mustRepeat() && conclusion.distortion().isEmpty());
            dropCount += conclusion.distortion().isEmpty() ? 0 : 1;
        }

        assertThat(dropCount / (double) TRIALS).isBetween(min, max);
    }

    /** The second server waits, which lowers its rate, but does not change the CPU time per request. */
    private Map<PlannedRow, ForkOutcome> servers(boolean knowsServerCpu, double waitFactor, double... hostFactors) {
        Map<PlannedRow, ForkOutcome> outcomes = new LinkedHashMap<>();
        for (double hostFactor : hostFactors) {
            double factor = outcomes.isEmpty() ? 1 : waitFactor;
            PlannedRow row =
                    new PlannedRow("x.B.b", Map.of(WorkloadLabel.REQUEST, "GET /"), "side" + outcomes.size(), "", 1);
            forks.timeNs = any -> 100 * hostFactor * factor;
            forks.counters = any -> Map.of(Counter.MAX_IN_FLIGHT, 10.0);
            forks.clientCpuNs = 50 * hostFactor;
            forks.processCpuNs = knowsServerCpu ? (50 + 3 * random.nextGaussian()) * hostFactor : 0;
            outcomes.put(row, forks.run(row, 0));
        }
        return outcomes;
    }

    private boolean dropsSlices(double noise, double distortion) {
        DoubleSupplier host = () -> Math.exp(noise * random.nextGaussian());
        SliceControl control = new SliceControl();
        SliceControl.Conclusion conclusion;
        do {
            double shared = host.getAsDouble();
            conclusion = control.add(
                    outcomes(shared, shared * distortion), outcomes(host.getAsDouble(), host.getAsDouble()));
        } while (conclusion.mustRepeat() && conclusion.distortion().isEmpty());
        return !conclusion.distortion().isEmpty();
    }

    private Map<PlannedRow, ForkOutcome> outcomes(double... times) {
        Map<PlannedRow, ForkOutcome> outcomes = new LinkedHashMap<>();
        for (double time : times) {
            String side = "side" + outcomes.size();
            PlannedRow row = new PlannedRow("x.B.b", Map.of("variant", side), side, "", 1);
            forks.timeNs = any -> 100 * time;
            outcomes.put(row, forks.run(row, 0));
        }
        return outcomes;
    }
}
