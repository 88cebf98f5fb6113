package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.BackgroundTraffic;
import io.fizeau.bench.fork.fixture.BulkFlow;
import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.fixture.IterationTimes;
import io.fizeau.bench.fork.fixture.MessageBudget;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.run.OfferedRate;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.DefaultBaseline;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** The suites that measure the latency, throughput, loss recovery and security overhead of transports. */
public final class TransportSuites implements SuiteProvider {

    private static final SuiteColumn BATCH = SuiteColumn.of("batch", Metrics.BATCH_SIZE);
    private static final SuiteColumn RETRANSMISSIONS = SuiteColumn.of("retransmits", Metrics.RETRANSMISSIONS);
    private static final SuiteColumn ANSWERED_NAKS = SuiteColumn.of("NAKs answered", Metrics.ANSWERED_NAKS);

    /** Each random loss starts an epoch of the congestion window. The mean of this many epochs is within about 10%. */
    private static final int MEASURED_LOSSES = 30;
    /** Beyond this time, further rounds average the epochs better, because they also narrow the confidence interval. */
    private static final Duration MAX_EPOCH_TIME = Duration.ofSeconds(30);
    /** The messages behind a lost one arrive up to two RTTs late, which must be a small part of a stream's measurement. */
    private static final int MEASURED_ROUND_TRIPS = 30;
    /** The minimum measurement time over a slow path, on which few messages per second may pass. */
    private static final IterationTimes SLOW_PATH_TIMES = new IterationTimes(Duration.ZERO, Duration.ofSeconds(5));

    private static final String SECURITY_LEGEND =
            "Security: each row is compared with the same transport without security; overhead: added time per message.";

    /** One message in flight; each round trip is timed. */
    public static final Suite ROUND_TRIP =
            new EchoSuite(SuiteDescriptor.builder("roundtrip", "RoundTripBenchmark.closed", "Round trip")
                    .messageLatency()
                    .diagnosed()
                    .primary(Metrics.P50, Metrics.P99)
                    .table(
                            "Round trip: a closed loop with one request in flight.",
                            SuiteColumn.CPU,
                            SuiteColumn.ALLOCATION,
                            RETRANSMISSIONS,
                            ANSWERED_NAKS)
                    .build());

    /** Messages on a schedule; latency is measured from the intended send time. */
    public static final Suite OPEN_LOOP =
            new OpenLoopSuite(SuiteDescriptor.builder("openloop", "OpenLoopBenchmark.offered", "Open loop")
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
                            SuiteColumn.of(Metrics.MEASURED_TIME),
                            SuiteColumn.CPU,
                            SuiteColumn.of("lag", Metrics.SCHEDULE_LAG),
                            SuiteColumn.of("handler", Metrics.HANDLER_WAIT),
                            SuiteColumn.of(Metrics.MISSING),
                            RETRANSMISSIONS,
                            ANSWERED_NAKS)
                    .build());

    /** One planted loss at a time. */
    public static final Suite RECOVERY = new RecoverySuite();

    private static final SuiteDescriptor REQUEST_THROUGHPUT = SuiteDescriptor.builder(
                    "throughput", "ThroughputBenchmark.oneWay", "Throughput, closed loop")
            .diagnosed()
            .primary(Metrics.THROUGHPUT, Metrics.P99)
            .table(
                    "Throughput: each response triggers the next request, so a slow server gets fewer; --rates measures an open loop.",
                    SuiteColumn.of("rate", Metrics.THROUGHPUT),
                    SuiteColumn.of(Metrics.P50).inAbridgedTable(),
                    SuiteColumn.of(Metrics.P99),
                    SuiteColumn.of(Metrics.MAX).inAbridgedTable(),
                    RETRANSMISSIONS)
            .build();

    /** A one-way stream. */
    public static final Suite ONE_WAY =
            new StreamSuite(
                    ThroughputBenchmark.BATCH_SIZE,
                    SuiteDescriptor.builder("throughput", "ThroughputBenchmark.oneWay", "Throughput")
                            .diagnosed()
                            .primary(Metrics.THROUGHPUT)
                            .table(
                                    "Throughput: one-way messages, counted at the receiver; MB: 10^6 bytes of payload."
                                            + " Over a link, model: the formula for the row's congestion control (pftk for reno); /model: goodput over model;"
                                            + " wire: bytes on the link per payload byte.",
                                    SuiteColumn.of("rate", Metrics.THROUGHPUT),
                                    SuiteColumn.of(Metrics.BANDWIDTH),
                                    SuiteColumn.of(Metrics.GOODPUT),
                                    BATCH,
                                    SuiteColumn.CPU,
                                    SuiteColumn.ALLOCATION,
                                    SuiteColumn.of("model", Metrics.MODEL_GOODPUT),
                                    SuiteColumn.of("/model", Metrics.MODEL_RATIO),
                                    SuiteColumn.of("wire", Metrics.WIRE_BYTES),
                                    RETRANSMISSIONS,
                                    ANSWERED_NAKS,
                                    SuiteColumn.of("spurious", Metrics.SPURIOUS_RETRANSMISSIONS))
                            .build()) {
                @Override
                public Optional<SuiteDescriptor> requestDescriptor() {
                    return Optional.of(REQUEST_THROUGHPUT);
                }
            };

    private static final Suite SECURE_ROUND_TRIP =
            new SlicedSuite(SuiteDescriptor.builder("security", "SecurityBenchmark.closed", "Security, round trip")
                    .messageLatency()
                    .diagnosed()
                    .baseline(DefaultBaseline.WITHOUT_LAYERS)
                    .primary(Metrics.P50, Metrics.P99)
                    .table(SECURITY_LEGEND, SuiteColumn.ALLOCATION)
                    .build()) {
                @Override
                public Optional<String> unmetRequirementUnderLoss(final ConfiguredTransport transport) {
                    return requireReliable(transport);
                }
            };

    private static final Suite SECURE_ONE_WAY = new StreamSuite(
            SecurityBenchmark.BATCH_SIZE,
            SuiteDescriptor.builder("security", "SecurityBenchmark.oneWay", "Security, throughput")
                    .baseline(DefaultBaseline.WITHOUT_LAYERS)
                    .diagnosed()
                    .primary(Metrics.THROUGHPUT)
                    .table(SECURITY_LEGEND, SuiteColumn.of(Metrics.BANDWIDTH), BATCH, SuiteColumn.ALLOCATION)
                    .build());

    TransportSuites() {}

    @Override
    public Map<String, String> summaries() {
        return Map.of(
                "roundtrip",
                "round-trip time with one message in flight",
                "openloop",
                "latency at a fixed rate, free of coordinated omission",
                "throughput",
                "one-way messages per second, and the goodput over a link",
                "security",
                "latency and throughput with TLS or checksums",
                "coldstart",
                "the first messages of a new JVM, and the first after a pause",
                "recovery",
                "time to recover one lost packet",
                "competing",
                "goodput that is left for a TCP flow on the same bottleneck",
                "blackout",
                "time until the backlog of an outage has arrived");
    }

    @Override
    public List<Suite> suites() {
        return List.of(
                ROUND_TRIP,
                OPEN_LOOP,
                ONE_WAY,
                RECOVERY,
                new CompetingSuite(),
                new BlackoutSuite(),
                new ColdStartSuite(),
                SECURE_ROUND_TRIP,
                SECURE_ONE_WAY);
    }

    /** Returns whether a suite is a closed loop whose own histogram has every message, so that it needs no samples from JMH. */
    public static boolean recordsEachRoundTrip(final Suite suite) {
        return suite.equals(ROUND_TRIP) || suite.equals(SECURE_ROUND_TRIP);
    }

    private static IterationTimes streamTimes(final NetworkPath path, final Map<String, String> params) {
        if (path.isNegligible()) {
            return IterationTimes.ZERO;
        }
        final Duration epochTime = path.epochTime(path.isLossLimited() ? MEASURED_LOSSES : 1, 1);
        final Duration operationTime = path.transferTime(OpenLoopParams.parseLong(params, "messageBytes", 0));
        return new IterationTimes(
                        BulkFlow.of(path, params).rampUpTime(),
                        path.loadedRoundTrip().multipliedBy(MEASURED_ROUND_TRIPS))
                .atLeast(new IterationTimes(Duration.ZERO, Collections.min(List.of(epochTime, MAX_EPOCH_TIME))))
                .atLeast(new IterationTimes(operationTime, operationTime))
                .atLeast(minTimes(path));
    }

    private static IterationTimes minTimes(final NetworkPath path) {
        return path.isFast() ? IterationTimes.ZERO : SLOW_PATH_TIMES;
    }

    private static class SlicedSuite extends Suite {
        SlicedSuite(final SuiteDescriptor descriptor) {
            super(descriptor);
        }

        @Override
        public Set<ImpairmentFeature> linkFeatures() {
            return EnumSet.allOf(ImpairmentFeature.class);
        }

        @Override
        public boolean isSliceable() {
            return true;
        }
    }

    private static class EchoSuite extends SlicedSuite {

        EchoSuite(final SuiteDescriptor descriptor) {
            super(descriptor);
        }

        /** Slices would distort the timers and queues that make the tail of an open loop. */
        @Override
        public boolean isSliceable() {
            return descriptor().loop() == LoadModel.CLOSED;
        }

        @Override
        public boolean needsOnlyEcho() {
            return true;
        }

        @Override
        public Optional<String> unmetRequirementUnderLoss(final ConfiguredTransport transport) {
            return descriptor().loop() == LoadModel.CLOSED ? requireReliable(transport) : Optional.empty();
        }

        /** A loss delays the messages of about one RTT, and only every hundredth message lies beyond p99. */
        @Override
        public SuiteTimes times(
                final NetworkPath path,
                final Map<String, String> params,
                final Optional<ConfiguredTransport> transport) {
            final Duration tailTime = path.roundTrip().multipliedBy(100L * IterationExtension.TAIL_EPISODES);
            return super.times(path, params, transport)
                    .preferring(minTimes(path))
                    .withIteration(
                            path.hasRandomLoss()
                                            && !path.hasChangingRate()
                                            && OfferedRate.stepsOf(params).isEmpty()
                                    ? Collections.min(List.of(tailTime, IterationExtension.limit(params)))
                                    : Duration.ZERO);
        }
    }

    private static final class OpenLoopSuite extends EchoSuite {
        OpenLoopSuite(final SuiteDescriptor descriptor) {
            super(descriptor);
        }

        @Override
        public boolean supportsLink(final LinkKind link, final Map<String, String> params) {
            return link.forwardsIpPackets() || !BackgroundTraffic.isSelected(params);
        }

        @Override
        public SuiteTimes times(
                final NetworkPath path,
                final Map<String, String> params,
                final Optional<ConfiguredTransport> transport) {
            final SuiteTimes times = super.times(path, params, transport);
            // The queue of a bulk flow is steady once it has filled, and its delay repeats with each congestion epoch.
            return BackgroundTraffic.isSelected(params)
                    ? times.preferring(path.backgroundTimes())
                            .requiring(new IterationTimes(path.backgroundTimes().warmUp(), path.epochTime(1, 1)))
                    : times;
        }

        @Override
        public void validate(final RowRequest row) {
            super.validate(row);
            BackgroundTraffic.check(row.params());
        }
    }

    private static class StreamSuite extends SlicedSuite {
        private final int maxBatchSize;

        StreamSuite(final int maxBatchSize, final SuiteDescriptor descriptor) {
            super(descriptor);
            this.maxBatchSize = maxBatchSize;
        }

        /** On a slow path, even a batch of short messages could outlast an iteration. */
        @Override
        public OptionalInt operationsPerInvocation(final NetworkPath path, final Map<String, String> params) {
            return OptionalInt.of(MessageBudget.perInvocation(
                    path.isFast() ? maxBatchSize : 1, OpenLoopParams.parseLong(params, "messageBytes", 0)));
        }

        @Override
        public boolean needsOrder() {
            return true;
        }

        /** The client of a server that is not Fizeau's sends no bulk flow. */
        @Override
        public SuiteTimes times(
                final NetworkPath path,
                final Map<String, String> params,
                final Optional<ConfiguredTransport> transport) {
            return SuiteTimes.ANY
                    .preferring(streamTimes(path, params))
                    .requiring(
                            path.isFast() || WorkloadLabel.isRequest(params)
                                    ? IterationTimes.ZERO
                                    : new IterationTimes(
                                            BulkFlow.of(path, params).minRampUpTime(), Duration.ZERO));
        }
    }
}
