package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.fork.fixture.IterationExtension;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs shortened impaired-link suites over a TUN device in a network namespace. */
@Tag("known-answer")
class ImpairedSuitesIT extends ImpairedJmhRuns {
    private static final String SMALL = "messageBytes=256";
    private static final String NO_EXTENSION = "maxExtension=0s";

    @Test
    void shouldGoOnUntilEnoughLossesLieBeyondP99() throws Exception {
        run("RoundTripBenchmark.closed", 100, "transport=arq-selective", SMALL, "impair=loss=2%:delay=1ms:seed=42");

        assertThat(linkLosses()).isGreaterThan(IterationExtension.TAIL_EPISODES);
        assertThat(rows.get("service:p99"))
                .as("reported only if ten episodes support it")
                .isPositive();
    }

    @Test
    void shouldMeasureTcpLossRecovery() throws Exception {
        run(
                "OpenLoopBenchmark.offered",
                2_000,
                "transport=tcp-nio",
                "impair=loss=5%:delay=1ms:seed=42",
                "congestion=cubic",
                "rate=500",
                SMALL,
                NO_EXTENSION);

        assertThat(linkLosses()).isPositive();
        assertThat(rows.get("tcp:RetransSegs")).isPositive();
        assertThat(rows).containsKeys("response:p50", "tcpinfo.client:rtt");
        assertThat(rows.get("messages:lost")).as("TCP recovers all losses").isZero();
        assertThat(rows.get("response:p50")).isGreaterThan(2e6);
        assertThat(note("tcpCongestion")).isEqualTo("cubic");
        assertThat(note("tcpCongestionServer")).isEqualTo("cubic");
        assertThat(note("overLink")).contains("is reached at");
    }

    /** Runs alone, because an Aeron client fails if other tests starve it for its liveness timeout. */
    @Tag("alone")
    @Test
    void shouldMeasureAeronLossRecovery() throws Exception {
        run(
                "RoundTripBenchmark.closed",
                2_000,
                "transport=aeron-udp",
                "impair=loss=5%:delay=1ms:seed=42",
                SMALL,
                NO_EXTENSION);

        assertThat(linkLosses()).isPositive();
        assertThat(rows.get("aeron.client:naksAnswered") + rows.get("aeron.server:naksAnswered"))
                .isPositive();
        assertThat(rows.get("aeron.client:naksSent") + rows.get("aeron.server:naksSent"))
                .isPositive();
        assertThat(rows).containsKeys("service:p50");
        assertThat(rows).containsKey("naksAnswered").doesNotContainKeys("tcp:RetransSegs", "retransmissions");
        assertThat(note("clientSettings")).contains("windowBytes=131072");
        assertThat(note("serverSettings")).contains("windowBytes=131072");
    }

    @Test
    void shouldReportArqCounters() throws Exception {
        run(
                "OpenLoopBenchmark.offered",
                2_000,
                "transport=arq-selective",
                "impair=loss=5%:delay=1ms:seed=42",
                "rate=500",
                SMALL,
                NO_EXTENSION);

        assertThat(linkLosses()).isPositive();
        assertThat(rows.get("messages:lost")).isZero();
        assertThat(rows.get("datagrams.client:retransmitted") + rows.get("datagrams.server:retransmitted"))
                .isPositive();
        assertThat(rows.get("datagrams.client:corrupt")).isZero();
        assertThat(note("protocolCountersServer")).isEqualTo("the server's nodes");
    }

    @Tag("alone")
    @Test
    void shouldReportLowWireOverheadWithoutLoss() throws Exception {
        run(
                "ThroughputBenchmark.oneWay",
                2_000,
                "transport=tcp-nio",
                "impair=delay=1ms",
                "congestion=reno",
                "messageBytes=8192",
                "sends=batched");

        assertThat(linkLosses()).isZero();
        assertThat(rows.get("goodput")).isPositive();
        assertThat(rows.get("wire:perPayloadByte")).isBetween(1.0, 2.0);
        assertThat(rows).doesNotContainKey("model:mathis");
        assertThat(note("tcpCongestion")).isEqualTo("reno");
    }

    @Tag("alone")
    @Test
    void shouldCompareGoodputWithModel() throws Exception {
        run(
                "ThroughputBenchmark.oneWay",
                5_000,
                "transport=tcp-nio",
                "impair=loss=1%:delay=10ms:seed=42",
                "congestion=reno",
                "messageBytes=8192",
                "sends=batched");

        assertThat(rows.get("retransmissions")).isGreaterThan(15);

        assertThat(rows.get("lost")).isZero();
        assertThat(rows).containsKeys("model:mathis", "model:pftk", "retransmissions:spurious");
        assertThat(rows.get("goodput")).isBetween(rows.get("model:mathis") / 10, rows.get("model:mathis") * 10);
    }

    @Tag("alone")
    @Test
    void shouldMeasureRecoveryTimeAfterBlackout() throws Exception {
        run("BlackoutBenchmark.streamed", 1_000, "transport=aeron-udp", "impair=delay=1ms", "blackout=200ms");

        assertThat(rows.get("blackout:duration")).isBetween(199.0, 260.0);
        assertThat(rows.get("blackout:normalAge")).isGreaterThan(2.0);
        assertThat(rows.get("blackout:first")).isGreaterThan(2.0);
        assertThat(rows.get("blackout:recovered")).isGreaterThanOrEqualTo(rows.get("blackout:first"));
    }

    private long linkLosses() {
        return Long.parseLong(notes.get("link.toServer.lostByLoss"))
                + Long.parseLong(notes.get("link.toClient.lostByLoss"));
    }

    private String note(final String name) throws IOException {
        final JsonNode all =
                new ObjectMapper().readTree(directory.resolve("notes.json").toFile());
        return all.path(name).asString();
    }
}
