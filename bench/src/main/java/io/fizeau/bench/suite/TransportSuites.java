package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.fixture.LinkModel;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.suite.DefaultBaseline;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.transports.link.impair.Impairment;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The suites that measure the latency, throughput, loss recovery and security overhead of transports. */
public final class TransportSuites implements SuiteProvider {

    /** The time from the end of a blackout to the first delivery. */
    static final Metric FIRST_DELIVERY = Metric.lowerIsBetter("blackout:first", "first delivery", "ms");

    /** The time from the end of a blackout until the delivery rate reaches 90% of the rate before the blackout. */
    static final Metric RECOVERY_TIME = Metric.lowerIsBetter("blackout:recovered", "recovery time", "ms");

    private static final SuiteColumn BATCH = SuiteColumn.of("batch", Metrics.BATCH_SIZE);
    private static final SuiteColumn RETRANSMISSIONS = SuiteColumn.of("retransmits", Metrics.RETRANSMISSIONS);
    private static final SuiteColumn MODEL_RATIO = SuiteColumn.of("/model", Metrics.MODEL_RATIO);

    /** Each random loss starts an epoch of the congestion window. The mean of this many epochs is within about 10%. */
    private static final int MEASURED_LOSSES = 30;
    /** Beyond this time, further rounds average the epochs better, because they also narrow the confidence interval. */
    private static final Duration MAX_EPOCH_TIME = Duration.ofSeconds(30);
    /** The messages behind a lost one arrive up to two RTTs late, which must be a small part of a stream's measurement. */
    private static final int MEASURED_ROUND_TRIPS = 30;

    private static final String SECURITY_LEGEND =
            "Security: each row is compared with the same transport without security; overhead: added time per message.";

    /** One message in flight; each round trip is timed. */
    public static final Suite ROUND_TRIP = new EchoSuite(SuiteDescriptor.builder(
                    "roundtrip", "RoundTripBenchmark.closed", "Round trip")
            .messageLatency()
            .diagnosed()
            .primary(Metrics.P50, Metrics.P99)
            .table("Round trip: a closed loop with one message in flight.", SuiteColumn.CPU, SuiteColumn.ALLOCATION)
            .build());

    /** Messages on a schedule; latency is measured from the intended send time. */
    public static final Suite OPEN_LOOP =
            new EchoSuite(SuiteDescriptor.builder("openloop", "OpenLoopBenchmark.offered", "Open loop")
                    .messageLatency()
                    .diagnosed()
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

    /** One planted loss at a time. */
    public static final Suite RECOVERY = new RecoverySuite();

    /** A one-way stream. */
    public static final Suite ONE_WAY =
            new StreamSuite(SuiteDescriptor.builder("throughput", "ThroughputBenchmark.oneWay", "Throughput")
                    .diagnosed()
                    .primary(Metrics.THROUGHPUT)
                    .table(
                            "Throughput: one-way messages, counted at the receiver, or the responses of an HTTP server; MB: 10^6 bytes of payload.",
                            SuiteColumn.of("rate", Metrics.THROUGHPUT),
                            SuiteColumn.of(Metrics.BANDWIDTH),
                            BATCH,
                            SuiteColumn.CPU,
                            SuiteColumn.ALLOCATION)
                    .build()) {
                @Override
                public boolean supportsFixedRequest() {
                    return true;
                }
            };

    private static final Suite GOODPUT =
            new LinkSuite(
                    SuiteDescriptor.builder("goodput", "GoodputBenchmark", "Goodput")
                            .diagnosed()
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
                    Suite::requireOrderIfReliable) {
                @Override
                public IterationTimes linkTimes(final Map<String, String> params) {
                    return streamTimes(params, 1);
                }
            };

    private static final Suite BLACKOUT = new LinkSuite(
            SuiteDescriptor.builder("blackout", "BlackoutBenchmark", "Blackout")
                    .scenario("blackout")
                    .primary(RECOVERY_TIME, FIRST_DELIVERY)
                    .table(
                            "Blackout: times are measured from the end of the blackout; recovery: until 90 % of the earlier rate.",
                            RETRANSMISSIONS)
                    .build(),
            LinkUse.CONTROLLED,
            any -> Optional.empty());

    private static final Suite SECURE_ROUND_TRIP =
            new SlicedSuite(SuiteDescriptor.builder("security", "SecurityBenchmark.closed", "Security, round trip")
                    .messageLatency()
                    .diagnosed()
                    .baseline(DefaultBaseline.WITHOUT_LAYERS)
                    .primary(Metrics.P50, Metrics.P99)
                    .table(SECURITY_LEGEND, SuiteColumn.ALLOCATION)
                    .build());

    private static final Suite SECURE_ONE_WAY =
            new StreamSuite(SuiteDescriptor.builder("security", "SecurityBenchmark.oneWay", "Security, throughput")
                    .baseline(DefaultBaseline.WITHOUT_LAYERS)
                    .diagnosed()
                    .primary(Metrics.THROUGHPUT)
                    .table(SECURITY_LEGEND, SuiteColumn.of(Metrics.BANDWIDTH), BATCH, SuiteColumn.ALLOCATION)
                    .build());

    TransportSuites() {}

    @Override
    public Map<String, String> summaries() {
        return Map.of(
                "roundtrip", "round-trip time with one message in flight",
                "openloop", "latency at a fixed rate, free of coordinated omission",
                "throughput", "one-way messages per second",
                "security", "latency and throughput with TLS or checksums",
                "recovery", "time to recover one lost packet",
                "losses", "latency under random packet loss",
                "goodput", "payload bits per second under packet loss",
                "competing", "goodput that is left for a TCP flow on the same bottleneck",
                "blackout", "time until delivery resumes after an outage");
    }

    @Override
    public List<Suite> suites() {
        return List.of(
                ROUND_TRIP,
                OPEN_LOOP,
                ONE_WAY,
                RECOVERY,
                randomLoss("LossRecoveryBenchmark.offered", "Random loss, open loop", LoadModel.OPEN),
                randomLoss("LossRecoveryBenchmark.closed", "Random loss, closed loop", LoadModel.CLOSED),
                GOODPUT,
                new CompetingSuite(),
                BLACKOUT,
                SECURE_ROUND_TRIP,
                SECURE_ONE_WAY);
    }

    private static IterationTimes streamTimes(final Map<String, String> params, final long messagesPerOperation) {
        final LinkModel link = LinkModel.of(params);
        if (link.impairment().isNone()) {
            return IterationTimes.ZERO;
        }
        final Duration epochTime = link.epochTime(link.isLossLimited() ? MEASURED_LOSSES : 1, 1);
        final Duration operationTime =
                link.transferTime(messagesPerOperation * OpenLoopParams.parseLong(params, "messageBytes", 0));
        return new IterationTimes(link.rampUpTime(), link.loadedRoundTrip().multipliedBy(MEASURED_ROUND_TRIPS))
                .atLeast(new IterationTimes(Duration.ZERO, Collections.min(List.of(epochTime, MAX_EPOCH_TIME))))
                .atLeast(new IterationTimes(operationTime, operationTime));
    }

    private static Suite randomLoss(final String benchmark, final String title, final LoadModel loadModel) {
        final SuiteDescriptor descriptor = SuiteDescriptor.builder("losses", benchmark, title)
                .messageLatency()
                .diagnosed()
                .loop(loadModel)
                .primary(Metrics.P99, Metrics.P50)
                .table(
                        "Random loss: the latency of all messages, with the effects of congestion control.",
                        SuiteColumn.of(Metrics.P50),
                        SuiteColumn.of(Metrics.P99),
                        SuiteColumn.of(Metrics.MAX),
                        RETRANSMISSIONS)
                .build();
        return new LinkSuite(
                descriptor,
                LinkUse.REQUIRED,
                loadModel == LoadModel.CLOSED ? Suite::requireReliable : any -> Optional.empty()) {
            @Override
            public boolean needsOnlyEcho() {
                return true;
            }

            /** A loss delays the messages of about one RTT, and only every hundredth message lies beyond p99. */
            @Override
            public Duration minIterationTime(final Map<String, String> params) {
                final TrialImpairment impairment = TrialImpairment.of(params, Impairment.NONE);
                final Duration time =
                        Duration.ofNanos(100L * LossRecoveryBenchmark.TAIL_EPISODES * impairment.roundTripNs());
                return impairment.hasRandomLoss()
                        ? Collections.min(List.of(time, IterationExtension.limit(params)))
                        : Duration.ZERO;
            }
        };
    }

    private static class SlicedSuite extends Suite {

        SlicedSuite(final SuiteDescriptor descriptor) {
            super(descriptor);
        }

        @Override
        public boolean isSliceable() {
            return true;
        }
    }

    private static final class EchoSuite extends SlicedSuite {

        EchoSuite(final SuiteDescriptor descriptor) {
            super(descriptor);
        }

        @Override
        public boolean needsOnlyEcho() {
            return true;
        }
    }

    private static class StreamSuite extends SlicedSuite {

        StreamSuite(final SuiteDescriptor descriptor) {
            super(descriptor);
        }

        @Override
        public Optional<String> unmetRequirement(final ConfiguredTransport transport) {
            return transport.hasFixedRequest() ? Optional.empty() : requireOrderIfReliable(transport);
        }

        @Override
        public IterationTimes linkTimes(final Map<String, String> params) {
            return streamTimes(params, ThroughputBenchmark.BATCH_SIZE);
        }
    }

    private static class LinkSuite extends Suite {

        private final LinkUse linkUse;
        private final Function<ConfiguredTransport, Optional<String>> requirement;

        LinkSuite(
                final SuiteDescriptor descriptor,
                final LinkUse linkUse,
                final Function<ConfiguredTransport, Optional<String>> requirement) {
            super(descriptor);
            this.linkUse = linkUse;
            this.requirement = requirement;
        }

        @Override
        public LinkUse linkUse() {
            return linkUse;
        }

        @Override
        public Optional<String> unmetRequirement(final ConfiguredTransport transport) {
            return requirement.apply(transport);
        }
    }
}
