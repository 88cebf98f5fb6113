package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.jmh.LatencyProfiler;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

@Timeout(120)
class FailoverIT {
    /** A response that is in flight when the leader fails starts the gap late, by up to one stall. */
    private static final double MIN_GAP_TO_DETECTION = 0.75;

    static {
        System.setProperty("jmh.ignoreLock", "true");
    }

    @Test
    void shouldNotSubtractHostStallsFromTheWaitForAnElection() throws RunnerException {
        final CpuSet allowed = CpuAffinity.allowed();
        final CpuSet clientCpu = CpuSet.of(
                CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, allowed)
                        .client(),
                allowed);
        final AtomicBoolean isDone = new AtomicBoolean();
        // Preempts the client for half of the time.
        new PinnedThreads("busy", clientCpu)
                .newThread(() -> {
                    while (!isDone.get()) {
                        Thread.onSpinWait();
                    }
                })
                .start();
        final RunResult result;
        try {
            result = new Runner(new OptionsBuilder()
                            .include("FailoverBenchmark")
                            .addProfiler(LatencyProfiler.class)
                            .param("transport", "tcp-nio+raft?electionTimeout=100ms")
                            .param("fault", "leader-stops")
                            .forks(0)
                            .warmupIterations(0)
                            .measurementIterations(1)
                            .measurementTime(TimeValue.milliseconds(1_500))
                            .shouldFailOnError(true)
                            .verbosity(VerboseMode.SILENT)
                            .build())
                    .runSingle();
        } finally {
            isDone.set(true);
        }

        final double detectionNs =
                result.getSecondaryResults().get("failover:detection").getScore();
        assertThat(detectionNs).isPositive();
        assertThat(result.getSecondaryResults().get("failover:gap").getScore())
                .isGreaterThan(MIN_GAP_TO_DETECTION * detectionNs);
    }
}
