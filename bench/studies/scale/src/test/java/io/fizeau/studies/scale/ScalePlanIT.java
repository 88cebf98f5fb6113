package io.fizeau.studies.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.DryRun;
import io.fizeau.bench.coordinator.plan.Plans;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.engine.PlannedRow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScalePlanIT {

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run --suites ConnectionBenchmark.echoed --rates 1k | --rates does not apply",
                "run --suites connections --transports tcp-nio -- -p inFlight=0 | inFlight=0",
                "run --suites fanout --transports http2 | needs a duplex transport",
                "run --suites fanout --transports tcp-blocking -- -p slowSubscriber=9:drop | the server cannot drop",
                "run --suites fanout --transports tcp-blocking?idle=spin -- -p slowSubscriber=9 | use idle=backoff",
                "run --suites fanout -- -p subscribers=0 | subscribers",
                "run --suites fanout --transports tcp-nio -- -p subscribers=20001 | subscribers=20001",
                "run --suites fanout -- -p slowSubscriber=0 | expected none, RATE or RATE:drop"
            })
    void shouldNameTheReasonOfARejection(String arguments, String reason) {
        assertThat(DryRun.of(home, arguments.split(" ")).error()).contains(reason);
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
        assertThat(DryRun.of(home, "sweep", "--suites", "fanout").plan()).contains("  fanout  ");
    }
}
