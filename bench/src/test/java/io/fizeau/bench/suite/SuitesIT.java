package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.TimeValue;

/** Runs shortened suites through JMH. */
class SuitesIT extends ShortJmhRuns {

    @TempDir
    private Path directory;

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
        assertThatThrownBy(() -> new Runner(options("RoundTripBenchmark.closed")
                                .param("messageBytes", "32")
                                .param("transport", "tcp-nio")
                                .param("impair", "loss=1%:delay=1ms")
                                .build())
                        .run())
                .satisfies(thrown -> assertThat(deepestMessage(thrown))
                        .isEqualTo("impair=loss=1%:delay=1ms needs a link and there is none: start it with 'fizeau run"
                                + " --impair ...'"));
        assertThatThrownBy(() -> new Runner(options("BlackoutBenchmark")
                                .param("transport", "tcp-nio")
                                .build())
                        .run())
                .satisfies(
                        thrown -> assertThat(deepestMessage(thrown)).contains("a blackout requires an emulated link"));
    }

    @Test
    void shouldCountLostMessagesOfUnreliableTransport() throws Exception {
        final RunResult result = run("ThroughputBenchmark.oneWay", "faulty?fault=drop&reliable=false", 256);
        assertThat(result.getPrimaryResult().getScore()).isPositive();
        assertThat(secondary(result, "lost")).isPositive();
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
    void shouldHaveABenchmarkForEverySuite() {
        assertThat(Suites.installed())
                .allSatisfy(suite -> assertThat(BenchmarkEntries.installed().keySet())
                        .anyMatch(suite.descriptor()::containsBenchmark));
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
}
