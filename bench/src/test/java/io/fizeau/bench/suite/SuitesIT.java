package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.jmh.LatencyProfiler;
import io.fizeau.bench.jmh.PauseProfiler;
import io.fizeau.bench.jmh.ServerProfiler;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs shortened suites through JMH. */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("full")
class SuitesIT {
    /** Runs the client in this JVM, which halves the startup time. The server still has its own process. */
    private static final int NO_FORKS = 0;

    static {
        // Another build on this machine may be running its own JMH.
        System.setProperty("jmh.ignoreLock", "true");
    }

    @TempDir
    private Path directory;

    static Stream<String> transports() {
        // Every built-in transport must be available on Linux.
        return Transports.installed().transports().keySet().stream()
                .filter(name -> HostPlatform.isLinux()
                        || Transports.installed().resolve(name).availability().isAvailable());
    }

    /** One transport of each kind. A suite sees only what a transport guarantees. */
    static Collection<String> kinds() {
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

    static Stream<String> reliableKinds() {
        return kinds().stream()
                .filter(name ->
                        Transports.installed().resolve(name).guarantees().has(Guarantee.RELIABLE));
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldMeasureRoundTrips(final String transport) throws Exception {
        final RunResult result = runSingle(options("RoundTripBenchmark.closed$")
                .forks(NO_FORKS)
                .param("transport", transport)
                .param("messageBytes", "32"));
        assertThat(result.getPrimaryResult().getScore()).isPositive();
        assertThat(secondary(result, "server:messages")).isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "inproc"})
    void shouldDescribeAFork(final String transport) throws Exception {
        final Path notes = directory.resolve("notes.json");
        final RunResult result = run("RoundTripBenchmark.closed$", transport, 32, "-Dfizeau.notes=" + notes);
        assertThat(secondary(result, "server:alloc.norm")).isFinite();
        assertThat(secondary(result, "server:cpu.norm")).isPositive();
        assertThat(Files.readString(notes)).contains("\"clientCpu\":", "\"serverCpu\":");
        assertThat(secondary(result, "stalls:fraction")).isFinite();
        assertThat(secondary(result, "client:gc.count")).isFinite();
        final boolean hasProcess =
                Transports.installed().resolve(transport).guarantees().has(Guarantee.CROSSES_PROCESSES);
        assertThat(result.getSecondaryResults().containsKey("server:gc.count")).isEqualTo(hasProcess);
        assertThat(Files.exists(directory.resolve("server.json"))).isEqualTo(hasProcess);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RoundTripBenchmark.closed$", "OpenLoopBenchmark", "ThroughputBenchmark"})
    void shouldMarkAForkWhoseWarmUpTimesOut(final String benchmark) throws Exception {
        final RunResult result = runSingle(options(benchmark)
                .param("transport", "inproc")
                .param("messageBytes", "32")
                .param("sends", "each")
                .warmupIterations(2)
                .warmupTime(TimeValue.milliseconds(20))
                .jvmArgsPrepend("-Dfizeau.warmUpLimitMs=100"));

        assertThat(secondary(result, "warmup:timedOut")).isEqualTo(1);
    }

    @Test
    void shouldReportUsefulPollFractionOfSpinningServer() throws Exception {
        assertThat(secondary(run("RoundTripBenchmark.closed$", "tcp-nio", 32), "server:polls.useful"))
                .isBetween(1e-6, 1.0);
        assertThat(run("RoundTripBenchmark.closed$", "tcp-blocking", 32).getSecondaryResults())
                .doesNotContainKey("server:polls.useful");
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldMeasureBatchesOfRoundTrips(final String transport) throws Exception {
        // Setup is the same as for single round trips. Only the loop differs, so an in-process server is enough.
        final RunResult result = runSingle(options("RoundTripBenchmark.closedBatch")
                .forks(NO_FORKS)
                .param("transport", transport)
                .param("messageBytes", "256")
                .param("server", "thread"));
        assertThat(result.getPrimaryResult().getScore()).isPositive();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldCountThroughputAtReceiver(final String transport) throws Exception {
        final RunResult result = runSingle(options("ThroughputBenchmark.oneWay")
                .forks(NO_FORKS)
                .param("transport", transport)
                .param("messageBytes", "1024")
                .param("sends", "batched"));
        assertThat(result.getPrimaryResult().getScore()).isPositive();
        assertThat(secondary(result, "server:messages")).isPositive();
        if (Transports.installed().resolve(transport).guarantees().has(Guarantee.RELIABLE)) {
            assertThat(secondary(result, "lost")).isZero();
        } else {
            // On a busy host the receiver's socket buffer overflows; what is lost must not be counted as arrived.
            assertThat(secondary(result, "lost")).isFinite();
        }
        assertThat(secondary(result, "backPressured")).isFinite();
    }

    @Test
    void shouldFailRoundTripRowOnCorruptMessages() {
        assertRowFails("RoundTripBenchmark.closed$", "faulty?fault=corrupt", "corrupts messages");
    }

    @Test
    void shouldFailThroughputRowOnCorruptMessages() {
        assertRowFails("ThroughputBenchmark.oneWay", "faulty?fault=corrupt", "corrupts messages");
    }

    @Test
    void shouldFailRowWhenReliableTransportLosesMessages() {
        assertRowFails("ThroughputBenchmark.oneWay", "faulty?fault=drop", "guarantees delivery");
    }

    @Test
    void shouldRejectOversizedMessagesWithOneLineError() {
        assertThatThrownBy(() -> run("RoundTripBenchmark.closed$", "faulty", 10_000))
                .satisfies(
                        thrown -> assertThat(deepestMessage(thrown))
                                .isEqualTo(
                                        "messageBytes=10000 must be from 32 (the header) to 8192 (the transport's max message length)"));
    }

    @Test
    void shouldReportMissingLinkWithOneLineError() {
        assertThatThrownBy(() -> new Runner(options("LossRecoveryBenchmark.closed")
                                .param("transport", "tcp-nio")
                                .param("impair", "loss=1%:delay=1ms")
                                .build())
                        .run())
                .satisfies(thrown -> assertThat(deepestMessage(thrown))
                        .isEqualTo("impair=loss=1%:delay=1ms needs a link and there is none: start it with ./fizeau run"
                                + " --impair ..."));
        assertThatThrownBy(() -> new Runner(options("BlackoutBenchmark")
                                .param("transport", "tcp-nio")
                                .build())
                        .run())
                .satisfies(
                        thrown -> assertThat(deepestMessage(thrown)).contains("a blackout requires an emulated link"));
    }

    @Test
    void shouldRunImpairedSuitesOverPlainLoopback() throws Exception {
        for (final String transport : List.of("tcp-nio", "aeron-udp")) {
            final RunResult result = run("GoodputBenchmark.oneWay", transport, 8192);
            assertThat(secondary(result, "goodput")).isPositive();
            assertThat(secondary(result, "goodput:lost")).isZero();
            assertThat(secondary(result, "wire:perPayloadByte")).isGreaterThan(1);
        }
    }

    @Test
    void shouldCountLostMessagesOfUnreliableTransport() throws Exception {
        final RunResult result = run("ThroughputBenchmark.oneWay", "faulty?fault=drop&reliable=false", 256);
        assertThat(result.getPrimaryResult().getScore()).isPositive();
        assertThat(secondary(result, "lost")).isPositive();
    }

    @ParameterizedTest
    @MethodSource("reliableKinds")
    void shouldMeasureConnectionSetupTime(final String transport) throws Exception {
        final RunResult result = runSingle(options("ConnectionBenchmark.setUp")
                .forks(NO_FORKS)
                .param("transport", transport)
                .param("messageBytes", "32"));
        assertThat(result.getPrimaryResult().getScore()).isPositive();
        assertThat(secondary(result, "service:max")).isGreaterThanOrEqualTo(secondary(result, "opened:max"));
        assertThat(secondary(result, "server:messages")).isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "tcp-blocking"})
    void shouldMeasureConcurrentHandshakes(final String transport) throws Exception {
        final RunResult result = run("ConnectionBenchmark.handshakes", transport, 32);
        assertThat(result.getPrimaryResult().getScore()).isPositive();
        assertThat(secondary(result, "client:cpu.norm")).isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "tcp-nio?wait=select", "tcp-blocking", "inproc"})
    void shouldEchoOnManyConnections(final String transport) throws Exception {
        final RunResult result = runSingle(options("ConnectionBenchmark.echoed")
                .param("transport", transport)
                .param("connections", "50"));
        assertThat(result.getPrimaryResult().getScore()).isPositive();
        assertThat(secondary(result, "service")).isPositive();
        assertThat(secondary(result, "server:messages")).isPositive();
    }

    @Test
    void shouldReportMemoryPerConnectionOnBothSides() throws Exception {
        final RunResult result = runSingle(options("ConnectionBenchmark.echoed")
                .param("transport", "tcp-nio")
                .param("connections", "600")
                .param("clientThreads", "2"));
        // Each connection holds at least one object. The exact size is not asserted.
        assertThat(secondary(result, "client:memory.heap")).isPositive();
        assertThat(secondary(result, "server:memory.heap")).isPositive();
        assertThat(result.getSecondaryResults()).containsKeys("client:memory.offHeap", "server:memory.offHeap");
    }

    @Test
    void shouldMeasureSecurityLayerOverhead() throws Exception {
        for (final String transport : List.of("tcp-nio", "tcp-nio+crc32c")) {
            final RunResult closed = run("SecurityBenchmark.closed", transport, 1024);
            assertThat(secondary(closed, "service")).isPositive();
            final RunResult oneWay = run("SecurityBenchmark.oneWay", transport, 1024);
            assertThat(oneWay.getPrimaryResult().getScore()).isPositive();
            assertThat(secondary(oneWay, "lost")).isZero();
            assertThat(secondary(oneWay, "backPressured")).isFinite();
        }
    }

    @Test
    void shouldListTheSuites() {
        assertThat(BenchmarkList.defaultList()
                        .getAll(OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT), List.of()))
                .extracting(BenchmarkListEntry::getUsername)
                .contains(
                        "io.fizeau.bench.suite.RoundTripBenchmark.closed",
                        "io.fizeau.bench.suite.RoundTripBenchmark.closedBatch",
                        "io.fizeau.bench.suite.OpenLoopBenchmark.offered",
                        "io.fizeau.bench.suite.ThroughputBenchmark.oneWay",
                        "io.fizeau.bench.suite.BaselineBenchmark.closed",
                        "io.fizeau.bench.suite.LossRecoveryBenchmark.offered",
                        "io.fizeau.bench.suite.LossRecoveryBenchmark.closed",
                        "io.fizeau.bench.suite.GoodputBenchmark.oneWay",
                        "io.fizeau.bench.suite.BlackoutBenchmark.streamed",
                        "io.fizeau.bench.suite.ConnectionBenchmark.setUp",
                        "io.fizeau.bench.suite.ConnectionBenchmark.handshakes",
                        "io.fizeau.bench.suite.ConnectionBenchmark.echoed",
                        "io.fizeau.bench.suite.FanOutBenchmark.published",
                        "io.fizeau.bench.suite.SecurityBenchmark.closed",
                        "io.fizeau.bench.suite.SecurityBenchmark.oneWay");
    }

    private static void assertRowFails(final String benchmark, final String transport, final String expectedMessage) {
        assertThatThrownBy(() -> run(benchmark, transport, 256))
                .isInstanceOf(RunnerException.class)
                .satisfies(thrown -> assertThat(deepestMessage(thrown)).contains(expectedMessage));
    }

    /** JMH wraps what a benchmark threw, partly as suppressed exceptions. */
    private static String deepestMessage(final Throwable thrown) {
        Throwable deepest = thrown;
        while (deepest.getCause() != null || deepest.getSuppressed().length > 0) {
            deepest = deepest.getCause() != null ? deepest.getCause() : deepest.getSuppressed()[0];
        }
        return String.valueOf(deepest.getMessage());
    }

    private static double secondary(final RunResult result, final String label) {
        final Result<?> found = result.getSecondaryResults().get(label);
        assertThat(found).as("secondary result %s", label).isNotNull();
        return found.getScore();
    }

    private static RunResult run(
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

    private static RunResult runSingle(final ChainedOptionsBuilder options) throws RunnerException {
        final Collection<RunResult> results = new Runner(options.build()).run();
        assertThat(results).hasSize(1);
        return List.copyOf(results).get(0);
    }

    private static ChainedOptionsBuilder options(final String benchmark) {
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
