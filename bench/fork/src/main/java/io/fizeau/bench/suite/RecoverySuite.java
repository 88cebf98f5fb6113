package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.recovery.LossPattern;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteChart;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The suite of {@link LossRecoveryBenchmark}. Its metrics are those of {@link io.fizeau.bench.fork.recovery.Recovery}. */
final class RecoverySuite extends Suite {
    static final Metric TIME = Metric.lowerIsBetter("recovery:time", "recovery time", "ns");
    static final Metric MODEL = Metric.descriptive("recovery:model", "ns").withAggregation(Aggregation.GEOMETRIC_MEAN);
    static final Metric ROUND_TRIPS = Metric.descriptive("recovery:rtts", "ratio");
    static final Metric DELAYED = Metric.descriptive("recovery:delayed", "#");
    static final Metric EXTRA_BYTES = Metric.descriptive("recovery:extraBytes", "B");
    static final Metric ROUND_TRIP = Metric.descriptive("recovery:rtt", "ns");
    static final Metric LOSSES = Metrics.total("recovery:losses");

    /** What a loss typically takes: a new connection, a steady lead-in, the repair, and a timer. */
    private static final int ROUND_TRIPS_PER_LOSS = 13;

    private static final int MESSAGES_PER_LOSS = 16;
    private static final Duration TIMER_PER_LOSS = Duration.ofMillis(150);
    private static final double NS_PER_SECOND = 1e9;

    RecoverySuite() {
        super(SuiteDescriptor.builder("recovery", "LossRecoveryBenchmark.recover", "Loss recovery")
                .scenario("pattern")
                .scenarioLabel("pattern", "gap", "one packet lost within a stream")
                .scenarioLabel("pattern", "burst", "consecutive packets lost")
                .scenarioLabel("pattern", "tail", "the last packet lost")
                .scenarioLabel("pattern", "reorder", "one packet reordered")
                .primary(TIME)
                .table(
                        "Loss recovery: per planted loss; model: what the default timers predict; messages delayed: those"
                                + " that were lost or waited for it; extra bytes: those beyond those of the loss-free flow, without headers.",
                        SuiteColumn.of("recovery time", TIME),
                        SuiteColumn.of("model", MODEL),
                        SuiteColumn.of("in RTTs", ROUND_TRIPS),
                        SuiteColumn.of("messages delayed", DELAYED).inAbridgedTable(),
                        SuiteColumn.of("extra bytes", EXTRA_BYTES).inAbridgedTable(),
                        SuiteColumn.of("RTT", ROUND_TRIP),
                        SuiteColumn.of("losses", LOSSES))
                .chart(SuiteChart.points("recovery", TIME.label(), TIME, "pattern")
                        .withModel(MODEL)
                        .withDescription("The latency that one planted loss adds. A built-in transport with default"
                                + " options has a model for one lost packet, from its timers and the measured RTT."))
                .build());
    }

    /** Timers and round trips determine a recovery, so one pattern's compiled code cannot bias the next. */
    @Override
    public Optional<String> sharedForkParameter() {
        return Optional.of("pattern");
    }

    /** An iteration ends after a number of losses, whatever its time is. */
    @Override
    public SuiteTimes times(
            final NetworkPath path, final Map<String, String> params, final Optional<ConfiguredTransport> transport) {
        final double intervalNs =
                NS_PER_SECOND / OpenLoopParams.of(params).arrivals().ratePerSecond();
        return SuiteTimes.ANY.withIteration(path.roundTrip()
                .multipliedBy(ROUND_TRIPS_PER_LOSS)
                .plusNanos((long) (MESSAGES_PER_LOSS * intervalNs))
                .plus(TIMER_PER_LOSS)
                .multipliedBy(LossRecoveryBenchmark.MIN_LOSSES + 1L));
    }

    @Override
    public LinkUse linkUse() {
        return LinkUse.CONTROLLED;
    }

    @Override
    public Set<ImpairmentFeature> linkFeatures() {
        return LossPattern.LINK_FEATURES;
    }

    @Override
    public boolean supportsLink(final LinkKind link, final Map<String, String> params) {
        return link.hasUserSpaceRelay();
    }

    @Override
    public boolean countsMessageCosts() {
        return false;
    }

    @Override
    public Optional<String> unmetRequirement(final ConfiguredTransport transport) {
        return requireReliable(transport);
    }

    @Override
    public void validate(final RowRequest row) {
        super.validate(row);
        LossPattern.check(row.params());
    }
}
