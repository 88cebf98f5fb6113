package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.FindingKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs experiments whose rows must be invalid. */
class InvalidRowsIT extends KnownAnswers {
    private static final String SPINNER_TIMES = times(Duration.ofMillis(500), Duration.ofSeconds(2));

    /**
     * The offered rate is twice the server's capacity, so the queue grows without bound. Messages are large, so that the
     * backlog in the kernel's buffers drains quickly.
     */
    @Test
    void shouldReportOnlyLowerBoundsAtAnUnreachableRate() throws Exception {
        final KnownAnswerRun run = runOnce(
                "--suites openloop --sizes 16384 --rates 2000 --transports " + TCP,
                times(Duration.ofSeconds(1), Duration.ofSeconds(4)) + " -p service=constant:1ms -p deadline=200ms");

        run.assertInvalid(FindingKind.SATURATED);
        assertThat(List.of(Metrics.P50, Metrics.P99, Metrics.P999, Metrics.MAX))
                .map(metric -> RowMetrics.value(run.onlyRow(), metric))
                .noneMatch(value -> value.isPresent() && !value.isLowerBound());
    }

    @Test
    void shouldDetectSpinningThreadsThatArePinnedToOneCpu() throws Exception {
        assumeTrue(CpuAffinity.allowed().size() > 1, "on a single CPU, neither client nor server spins by default");
        final int cpu = CpuAffinity.allowed().get(0);

        runOnce(closedLoop(TCP), SPINNER_TIMES + " -p clientCpu=" + cpu + " -p serverCpu=" + cpu)
                .assertInvalid(FindingKind.CPUS_OVERSUBSCRIBED);
    }

    @Test
    void shouldDetectSpinningThreadsIfOnlyOneCpuIsAllowed() throws Exception {
        final CpuSet allowedCpus = CpuAffinity.allowed();
        // Child processes inherit the CPU affinity of the thread that starts them.
        final String error = CpuAffinity.set(CpuSet.of(allowedCpus.get(0)));
        assumeTrue(error.isEmpty(), error);
        try {
            runOnce(closedLoop(TCP + "?threading=internal&idle=spin"), SPINNER_TIMES)
                    .assertInvalid(FindingKind.CPUS_OVERSUBSCRIBED);
        } finally {
            CpuAffinity.set(allowedCpus);
        }
    }
}
