package io.fizeau.bench.suite;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.suite.DefaultBaseline;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.List;
import java.util.Optional;

/** The suites that measure the latency, throughput, loss recovery and security overhead of transports. */
public final class TransportSuites implements SuiteProvider {

    /** The time from the end of a blackout to the first delivery. */
    static final Metric FIRST_DELIVERY = Metric.lowerIsBetter("blackout:first", "first delivery", "ms");

    /** The time from the end of a blackout until the delivery rate reaches 90% of the rate before the blackout. */
    static final Metric RECOVERY_TIME = Metric.lowerIsBetter("blackout:recovered", "recovery time", "ms");

    private static final SuiteColumn BATCH = SuiteColumn.of("batch", Metrics.BATCH_SIZE);
    private static final SuiteColumn RETRANSMISSIONS = SuiteColumn.of("retransmits", Metrics.RETRANSMISSIONS);
    private static final SuiteColumn MODEL_RATIO = SuiteColumn.of("/model", Metrics.MODEL_RATIO);
    private static final String[] TCP_SETTINGS = {"congestion", "rtoMin"};
    private static final String SECURITY_LEGEND =
            "Security: each row is compared with the same transport without security; overhead: added time per message.";

    /** One message in flight; each round trip is timed. */
    public static final Suite ROUND_TRIP = new SlicedSuite(SuiteDescriptor.builder(
                    "roundtrip", "RoundTripBenchmark.closed", "Round trip")
            .messageLatency()
            .primary(Metrics.P50, Metrics.P99)
            .table("Round trip: a closed loop with one message in flight.", SuiteColumn.CPU, SuiteColumn.ALLOCATION)
            .build());

    /** Messages on a schedule; latency is measured from the intended send time. */
    public static final Suite OPEN_LOOP =
            new SlicedSuite(SuiteDescriptor.builder("openloop", "OpenLoopBenchmark.offered", "Open loop")
                    .messageLatency()
                    .loop(LoadModel.OPEN)
                    .primary(Metrics.P99, Metrics.P50)
                    .table(
                            "Open loop: latency from the intended send time, which avoids coordinated omission; lag: p99 of the"
                                    + " schedule lag; missing: lost or never sent, counted as the deadline; >=: a lower bound, as after overload.",
                            SuiteColumn.of("sent", Metrics.SEND_RATE),
                            SuiteColumn.of(Metrics.P50),
                            SuiteColumn.of(Metrics.P99),
                            SuiteColumn.of(Metrics.P999),
                            SuiteColumn.of(Metrics.MAX),
                            SuiteColumn.of("lag", Metrics.SCHEDULE_LAG),
                            SuiteColumn.of(Metrics.MISSING))
                    .build());

    private static final Suite BATCHED = new SlicedSuite(SuiteDescriptor.builder(
                    "batch", "RoundTripBenchmark.closedBatch", "Batched round trips")
            .primary(Metrics.TIME)
            .table("Batched round trips: the clock is read once per batch.", SuiteColumn.CPU, SuiteColumn.ALLOCATION)
            .build());

    private static final Suite ONE_WAY =
            new SlicedSuite(SuiteDescriptor.builder("throughput", "ThroughputBenchmark.oneWay", "Throughput")
                    .primary(Metrics.THROUGHPUT)
                    .table(
                            "Throughput: one-way messages, counted at the receiver; MB: 10^6 bytes of payload.",
                            SuiteColumn.of(Metrics.BANDWIDTH),
                            BATCH,
                            SuiteColumn.CPU,
                            SuiteColumn.ALLOCATION)
                    .build());

    private static final Suite GOODPUT = new LinkSuite(
            SuiteDescriptor.builder("goodput", "GoodputBenchmark", "Goodput")
                    .compares(SuiteDescriptor.TRANSPORT, TCP_SETTINGS)
                    .primary(Metrics.GOODPUT)
                    .table(
                            "Goodput: payload at the receiver; model: the formula for the row's congestion control (pftk for"
                                    + " reno); /model: measured over model; wire: bytes on the link per payload byte.",
                            SuiteColumn.of("model", Metrics.MODEL_GOODPUT),
                            MODEL_RATIO,
                            SuiteColumn.of("wire", Metrics.WIRE_BYTES),
                            RETRANSMISSIONS,
                            SuiteColumn.of("spurious", Metric.descriptive("goodput:spurious", "#")))
                    .build(),
            LinkUse.REQUIRED,
            false);

    private static final Suite BLACKOUT = new LinkSuite(
            SuiteDescriptor.builder("blackout", "BlackoutBenchmark", "Blackout")
                    .compares(SuiteDescriptor.TRANSPORT, TCP_SETTINGS)
                    .scenario("blackout")
                    .primary(RECOVERY_TIME, FIRST_DELIVERY)
                    .table(
                            "Blackout: times are measured from the end of the blackout; recovery: until 90 % of the earlier rate.",
                            RETRANSMISSIONS)
                    .build(),
            LinkUse.CONTROLLED,
            false);

    private static final Suite SECURE_ROUND_TRIP =
            new SlicedSuite(SuiteDescriptor.builder("security", "SecurityBenchmark.closed", "Security, round trip")
                    .messageLatency()
                    .baseline(DefaultBaseline.WITHOUT_LAYERS)
                    .primary(Metrics.P50, Metrics.P99)
                    .table(SECURITY_LEGEND, SuiteColumn.ALLOCATION)
                    .build());

    private static final Suite SECURE_ONE_WAY =
            new SlicedSuite(SuiteDescriptor.builder("security", "SecurityBenchmark.oneWay", "Security, throughput")
                    .baseline(DefaultBaseline.WITHOUT_LAYERS)
                    .primary(Metrics.THROUGHPUT)
                    .table(SECURITY_LEGEND, SuiteColumn.of(Metrics.BANDWIDTH), BATCH, SuiteColumn.ALLOCATION)
                    .build());

    TransportSuites() {}

    @Override
    public List<Suite> suites() {
        return List.of(
                ROUND_TRIP,
                BATCHED,
                OPEN_LOOP,
                ONE_WAY,
                handWritten("clockCost", "Clock cost", Metrics.TIME),
                handWritten("clockTick", "Clock tick", Metrics.TIME),
                handWritten("closed", "Hand-written round trip", Metrics.P50, Metrics.P99),
                handWritten("closedBatch", "Hand-written batched round trips", Metrics.TIME),
                handWritten("oneWay", "Hand-written throughput", Metrics.THROUGHPUT),
                lossRecovery("LossRecoveryBenchmark.offered", "Loss recovery, open loop", LoadModel.OPEN),
                lossRecovery("LossRecoveryBenchmark.closed", "Loss recovery, closed loop", LoadModel.CLOSED),
                GOODPUT,
                BLACKOUT,
                SECURE_ROUND_TRIP,
                SECURE_ONE_WAY);
    }

    private static Suite handWritten(final String method, final String title, final Metric... primary) {
        return new Suite(SuiteDescriptor.builder("baseline", "BaselineBenchmark." + method, title)
                .compares("loop")
                .primary(primary)
                .build());
    }

    private static Suite lossRecovery(final String benchmark, final String title, final LoadModel loadModel) {
        final SuiteDescriptor descriptor = SuiteDescriptor.builder("losses", benchmark, title)
                .messageLatency()
                .loop(loadModel)
                .compares(SuiteDescriptor.TRANSPORT, TCP_SETTINGS)
                .primary(Metrics.P99, Metrics.P50)
                .table(
                        "Loss recovery: affected: the fraction of loss-affected messages, estimated as those slower than the median by"
                                + " half an RTT (closed loop: half of the model); delay: their extra latency; model: the"
                                + " delay of one loss that sack, nak, rto or tail recovers; /model: delay p50 over model.",
                        SuiteColumn.of(Metrics.P50),
                        SuiteColumn.of(Metrics.P99),
                        SuiteColumn.of(Metrics.MAX),
                        SuiteColumn.of("affected", Metrics.fraction("affected.estimated:fraction")),
                        SuiteColumn.of(
                                "delay p50/p99",
                                Metrics.percentile("affected.estimated:p50"),
                                Metrics.percentile("affected.estimated:p99")),
                        SuiteColumn.of("model", Metrics.MODEL_DELAY),
                        MODEL_RATIO,
                        RETRANSMISSIONS)
                .build();
        return new LinkSuite(descriptor, LinkUse.REQUIRED, loadModel == LoadModel.CLOSED);
    }

    private static final class SlicedSuite extends Suite {

        SlicedSuite(final SuiteDescriptor descriptor) {
            super(descriptor);
        }

        @Override
        public boolean isSliceable() {
            return true;
        }
    }

    private static final class LinkSuite extends Suite {

        private final LinkUse linkUse;
        private final boolean needsDelivery;

        LinkSuite(final SuiteDescriptor descriptor, final LinkUse linkUse, final boolean needsDelivery) {
            super(descriptor);
            this.linkUse = linkUse;
            this.needsDelivery = needsDelivery;
        }

        @Override
        public LinkUse linkUse() {
            return linkUse;
        }

        @Override
        public Optional<String> unmetRequirement(final ConfiguredTransport transport) {
            return needsDelivery ? requireReliable(transport) : Optional.empty();
        }
    }
}
