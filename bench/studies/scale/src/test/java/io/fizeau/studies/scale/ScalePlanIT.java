package io.fizeau.studies.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.cli.DryRun;
import io.fizeau.bench.coordinator.plan.HostCapabilities;
import io.fizeau.bench.coordinator.plan.Plans;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.core.transport.Availability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScalePlanIT {

    @TempDir
    Path home;

    @Test
    void shouldRejectFanOutOverARequestResponseTransport() throws IOException {
        Files.createSymbolicLink(
                home.resolve("transports"), Path.of("../transports").toAbsolutePath()); // the bundled plug-ins

        assertThat(DryRun.of(home, "run", "--suites", "fanout", "--transports", "http2")
                        .error())
                .contains("needs a duplex transport");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run --suites ConnectionBenchmark.echoed --rates 1k | --rates does not apply",
                "run --suites connections --transports tcp-nio -- -p inFlight=0 | inFlight=0",
                "run --suites fanout --transports tcp-blocking -- -p slowSubscriber=9:drop | the server cannot drop",
                "run --suites fanout --transports tcp-blocking?idle=spin -- -p slowSubscriber=9 | use idle=backoff",
                "run --suites fanout -- -p subscribers=0 | subscribers",
                "run --suites roundtrip --transports aeron-udp?group=mdc | applies only to --suites fanout",
                "run --suites fanout --transports aeron-udp?fc=max | needs group",
                "run --suites fanout --transports aeron-udp?group=mdc+crc32c | remove +crc32c",
                "run --suites fanout --transports udp?group=multicast&interface=lo | work only together",
                "run --suites fanout --transports udp?group=multicast --server 127.0.0.1:9 | interface and groupAddress",
                "run --suites fanout --transports udp?group=multicast&interface=absent&groupAddress=239.1.1.1:9 | matches no interface",
                "run --suites fanout --transports aeron-udp?termLength=512m -- -p subscribers=20000 | do not fit into memory",
                "run --suites fanout --transports tcp-nio -- -p impaired=one | add --impair",
                "run --suites fanout --transports tcp-nio -- -p sharedDriver=true | applies only to a media driver",
                "run --suites fanout --transports tcp-nio -- -p subscribers=20001 | subscribers=20001",
                "run --suites fanout -- -p slowSubscriber=0 | expected none, RATE or RATE:drop"
            })
    void shouldNameTheReasonOfARejection(String arguments, String reason) {
        assertThat(DryRun.of(home, arguments.split(" ")).error()).contains(reason);
    }

    @ParameterizedTest
    @CsvSource({"10, false", "1, true"})
    void shouldSkipThePrimingOnlyForAShortFixedWarmUp(String iterations, boolean isSkipped) {
        SuitePlan plan = Plans.plan(
                Plans.SIX_ROUNDS,
                "ConnectionBenchmark.setUp",
                Plans.settings("tcp-nio", "", "", "", "-wi", iterations, "-w", "3s"));

        assertThat(plan.timing(plan.rows().get(0)).priming().isZero()).isEqualTo(isSkipped);
    }

    @Test
    void shouldUseSelectedConnectionCount() {
        assertThat(Plans.plan(
                                Plans.SIX_ROUNDS,
                                "ConnectionBenchmark.echoed",
                                Plans.settings("tcp-nio", "", "", "", "-p", "connections=7"))
                        .rows())
                .extracting(TransportRows::connections)
                .containsExactly(7);
    }

    @Test
    void shouldSkipAnUnreliableTransportOnlyInTheSuitesThatNeedDelivery() {
        SuitePlan plan =
                Plans.plan(Plans.SIX_ROUNDS, "connections,roundtrip", Plans.settings("tcp-nio,udp", "", "", ""));

        assertThat(plan.rows())
                .filteredOn(row -> TransportRows.transport(row).equals("udp"))
                .extracting(PlannedRow::benchmark)
                .containsOnly("io.fizeau.bench.suite.RoundTripBenchmark.closed");
        assertThat(plan.skipped().get("udp")).contains("needs guaranteed delivery");
    }

    @Test
    void shouldSweepTheFanOut() {
        assertThat(DryRun.of(home, "sweep", "--suites", "fanout").plan()).containsPattern("(?m)^  \\S+ fanout ");
    }

    @Test
    void shouldSkipOnlyDefaultMulticastWithoutANamespace() {
        HostCapabilities host = new HostCapabilities(
                link -> Availability.available(),
                () -> Availability.unavailable("not allowed"),
                () -> true,
                List.of(),
                "");
        String multicast = "aeron-udp?group=multicast";

        SuitePlan plan = Plans.plan(Plans.experiment(Plans.SIX_ROUNDS, "fanout", Plans.settings("", "", "", "")), host);

        assertThat(plan.rows()).hasSize(3);
        assertThat(plan.skipped().get(multicast)).endsWith("needs a network namespace: not allowed");
        assertThatThrownBy(() -> Plans.plan(
                        Plans.experiment(Plans.SIX_ROUNDS, "fanout", Plans.settings(multicast, "", "", "")), host))
                .hasMessageContaining("not allowed");
    }
}
