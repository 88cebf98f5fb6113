package io.fizeau.studies.scale.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.suite.ShortJmhRuns;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.results.RunResult;

@Tag("release")
class ConnectionBenchmarkIT extends ShortJmhRuns {

    static Stream<String> reliableKinds() {
        return kinds().stream()
                .filter(name ->
                        Transports.installed().resolve(name).guarantees().has(Guarantee.RELIABLE));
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
}
