package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.jmh.LatencyProfiler;
import io.fizeau.bench.jmh.PauseProfiler;
import io.fizeau.bench.jmh.ServerProfiler;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.registry.Transports;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** The base class of tests that run shortened suites through JMH. */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
public abstract class ShortJmhRuns {

    static {
        // Another build on this machine may be running its own JMH.
        System.setProperty("jmh.ignoreLock", "true");
    }

    /** Runs the client in this JVM, which halves the startup time. The server still has its own process. */
    protected static final int NO_FORKS = 0;

    protected static Stream<String> transports() {
        // Every built-in transport must be available on Linux.
        return Transports.installed().transports().keySet().stream()
                .filter(name -> HostPlatform.isLinux()
                        || Transports.installed().resolve(name).availability().isAvailable());
    }

    /** One transport of each kind. A suite sees only what a transport guarantees. */
    protected static Collection<String> kinds() {
        return transports()
                .collect(Collectors.toMap(
                        name -> Transports.installed()
                                .resolve(name)
                                .guarantees()
                                .all(),
                        name -> name,
                        (first, second) -> first))
                .values();
    }

    protected static double secondary(final RunResult result, final String label) {
        final Result<?> found = result.getSecondaryResults().get(label);
        assertThat(found).as("secondary result %s", label).isNotNull();
        return found.getScore();
    }

    protected static RunResult run(
            final String benchmark, final String transport, final int messageBytes, final String... jvmArgs)
            throws RunnerException {
        final ChainedOptionsBuilder options = options(benchmark)
                .param("transport", transport)
                .param("messageBytes", Integer.toString(messageBytes))
                .jvmArgsPrepend(jvmArgs);
        if (benchmark.startsWith("Throughput")) {
            options.param("sends", "batched");
        }
        return runSingle(options);
    }

    protected static RunResult runSingle(final ChainedOptionsBuilder options) throws RunnerException {
        final Collection<RunResult> results = new Runner(options.build()).run();
        assertThat(results).hasSize(1);
        return List.copyOf(results).get(0);
    }

    protected static ChainedOptionsBuilder options(final String benchmark) {
        return new OptionsBuilder()
                .include(benchmark)
                .addProfiler(PauseProfiler.class)
                .addProfiler(ServerProfiler.class)
                .addProfiler(LatencyProfiler.class)
                .forks(1)
                .warmupIterations(0)
                .measurementIterations(1)
                .measurementTime(TimeValue.milliseconds(200))
                .shouldFailOnError(true)
                .verbosity(VerboseMode.SILENT);
    }
}
