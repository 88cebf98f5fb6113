package io.fizeau.validation;

import static io.fizeau.validation.KnownAnswerRun.metric;
import static io.fizeau.validation.KnownAnswerRun.percentileNs;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.suite.Metrics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A handler that sleeps, against the M/D/1 queue of each thread: a mean latency of S + rho S / (2 (1 - rho)). */
class BlockingHandlerIT extends KnownAnswers {
    private static final String SLEEP = " -p service=sleep:5ms -p arrivals=poisson -p connections=";
    private static final double SLEEP_NS = 5e6;

    @ParameterizedTest
    @CsvSource({"tcp-nio, 16, 1, 100", "tcp-blocking, 16, 16, 1600", "tcp-blocking, 1000, 1000, 2000"})
    void shouldQueueAtEachThread(final String transport, final int connections, final int threads, final int rate)
            throws Exception {
        verify(() -> {
            final KnownAnswerRun run = runOnce(
                    openLoop(transport, rate),
                    times(Duration.ofSeconds(3), Duration.ofSeconds(threads == 1 ? 30 : 8)) + SLEEP + connections);
            final ForkResult fork = run.onlyFork();
            final double serviceNs = metric(fork, Metrics.HANDLER_WAIT.id());
            final double load = rate * serviceNs / 1e9 / threads;
            assertThat(Diagnosis.of(run.onlyRow(), Metrics.P50).orElseThrow().bottleneck())
                    .isEqualTo(Bottleneck.BLOCKED_RECEIVER);
            return List.of(
                    Expectation.between(5, 5.5, 0, "ms")
                            .withSensitivity(StallSensitivity.PROPORTIONAL)
                            .evaluate("sleep", serviceNs / 1e6, ""),
                    Expectation.withinPercent((serviceNs + load * serviceNs / (2 * (1 - load))) / 1e6, 8, "ms")
                            .withSensitivity(StallSensitivity.PROPORTIONAL)
                            .evaluate("mean latency", metric(fork, "response") / 1e6, "load " + load),
                    Expectation.withinPercent(100 * load, 10, "%")
                            .evaluate(
                                    "blocked time",
                                    100
                                            * metric(
                                                    fork,
                                                    Counter.HANDLER_BLOCKED
                                                            .metric()
                                                            .id()),
                                    ""),
                    // An event loop spins while it has no message, which is the rest of its time.
                    Expectation.between(0, threads == 1 ? 1.1 * (1 - load) * 1e3 / rate : SLEEP_NS / 1e7, 0, "ms")
                            .evaluate("server CPU per message", metric(fork, Metrics.SERVER_CPU.id()) / 1e6, ""));
        });
    }

    /** As in plain grpc-java, every call has a thread, so none queues: M/D/infinity. The warm-up is the default, which lasts until the JIT compilers are done. */
    @ParameterizedTest
    @ValueSource(ints = {1, 16})
    void shouldNotQueueTheUnaryCallsOfGrpc(final int connections) throws Exception {
        Files.createSymbolicLink(
                home.resolve("transports"), Path.of("../transports").toAbsolutePath()); // the bundled plug-ins
        verify(() -> {
            final KnownAnswerRun run = runOnce(openLoop("grpc?rpc=unary", 1_000), "-r 4s" + SLEEP + connections);
            return List.of(Expectation.between(5, 7, 0, "ms")
                    .withSensitivity(StallSensitivity.PROPORTIONAL)
                    .evaluate("p50", percentileNs(run.onlyFork(), "response", 50) / 1e6, ""));
        });
    }
}
