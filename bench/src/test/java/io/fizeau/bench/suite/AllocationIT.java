package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.bench.jmh.LatencyProfiler;
import io.fizeau.bench.jmh.ServerProfiler;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Checks the allocation per message of the built-in suites against a transport whose allocation is known. */
@Timeout(120)
@Tag("ci")
class AllocationIT {
    /** These need a link or a cluster, allocate by design (connections), or do not report allocation. */
    private static final Pattern EXCLUDED = Pattern.compile(
            "LossRecovery|Competing|Blackout|ColdStart|Compression|Failover|Consensus|setUp|handshakes|Balancing|Caching");

    private static final int BYTES = 1_024;

    static {
        System.setProperty("jmh.ignoreLock", "true");
    }

    static Stream<String> benchmarks() {
        return BuiltInSuites.all().stream()
                .map(suite -> suite.descriptor().benchmark())
                .distinct()
                .filter(EXCLUDED.asPredicate().negate());
    }

    /** Returns the benchmarks in which client and server each send once per message. */
    static Stream<String> echoBenchmarks() {
        return benchmarks()
                .filter(Pattern.compile("RoundTripBenchmark.closed$|OpenLoop|echoed|published")
                        .asPredicate());
    }

    @ParameterizedTest
    @MethodSource("benchmarks")
    void shouldReportZeroForATransportThatDoesNotAllocate(final String benchmark) throws RunnerException {
        final RunResult result = run(benchmark, "inproc");

        assertThat(min(result, "client:alloc.norm")).as("client").isZero();
        assertThat(min(result, "server:alloc.norm")).as("server").isZero();
    }

    @ParameterizedTest
    @MethodSource("echoBenchmarks")
    void shouldReportLayerAllocation(final String benchmark) throws RunnerException {
        final RunResult result = run(benchmark, "faulty?allocate=" + BYTES);

        assertThat(min(result, "client:alloc.norm")).as("client").isCloseTo(BYTES, withinPercentage(5));
        assertThat(min(result, "server:alloc.norm")).as("server").isCloseTo(BYTES, withinPercentage(5));
    }

    /** Returns the minimum over the iterations, because the first one loads classes. */
    private static double min(final RunResult result, final String label) {
        assertThat(result.getSecondaryResults()).containsKey(label);
        return result.getSecondaryResults().get(label).getStatistics().getMin();
    }

    private static RunResult run(final String benchmark, final String transport) throws RunnerException {
        return new Runner(new OptionsBuilder()
                        .include(benchmark + "\\b")
                        .addProfiler(ServerProfiler.class)
                        .addProfiler(LatencyProfiler.class)
                        .param("transport", transport)
                        .param("messageBytes", "256")
                        .param("sends", "each")
                        .param("rate", "10k")
                        .param("codec", "hand-written")
                        .param("connections", "1")
                        .param("subscribers", "1")
                        .param("impair", "none")
                        .forks(0)
                        .warmupIterations(0)
                        .measurementIterations(3)
                        .measurementTime(TimeValue.milliseconds(60))
                        .shouldFailOnError(true)
                        .verbosity(VerboseMode.SILENT)
                        .build())
                .runSingle();
    }
}
