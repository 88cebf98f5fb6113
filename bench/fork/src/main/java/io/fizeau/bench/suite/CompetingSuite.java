package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.BulkFlow;
import io.fizeau.bench.fork.fixture.IterationTimes;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.ChartMetric;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteChart;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.impair.Impairment;
import java.util.Map;
import java.util.Optional;

/** The suite of {@link CompetingBenchmark}. Its first verdict is about the competing flow, so taking more than a share is worse. */
final class CompetingSuite extends Suite {
    static final Metric TCP_GOODPUT = Metric.higherIsBetter("competing:goodput", "TCP's goodput", "Mbit/s");
    static final Metric SHARE = Metrics.fraction("competing:share").withAggregation(Aggregation.MEAN);
    static final Metric QUEUEING_DELAY = Metric.descriptive("competing:queueingDelay", "ns");
    static final Metric QUEUE_DROPS = Metrics.fraction("competing:queueDrops");

    CompetingSuite() {
        super(SuiteDescriptor.builder("competing", "CompetingBenchmark.oneWay", "Competing flow")
                .primary(TCP_GOODPUT, Metrics.GOODPUT)
                .table(
                        "Competing flow: own: the transport's goodput; TCP: that of a CUBIC flow on the same bottleneck; share: own over"
                                + " both; queueing: the mean delay in the bottleneck's queue; drops: the packets that it could not hold.",
                        SuiteColumn.of("own", Metrics.GOODPUT),
                        SuiteColumn.of("TCP", TCP_GOODPUT),
                        SuiteColumn.of("share", SHARE),
                        SuiteColumn.of("queueing", QUEUEING_DELAY).inAbridgedTable(),
                        SuiteColumn.of("drops", QUEUE_DROPS))
                .chart(SuiteChart.trend("share", "share of the goodput", SHARE, LinkParameter.QUEUE)
                        .withLinearAxes()
                        .withDescription("Each transport shares the bottleneck with a CUBIC flow, so 50% is fair."))
                .chart(SuiteChart.stackedBars(
                                "competing",
                                "goodput",
                                ChartMetric.of("transport", Metrics.GOODPUT),
                                ChartMetric.of("competing TCP flow", TCP_GOODPUT))
                        .withNote(ChartMetric.of("queueing", QUEUEING_DELAY))
                        .withDescription("Each transport shares the bottleneck with a CUBIC flow. The rest of the"
                                + " link's rate is idle time, headers or duplicates."))
                .build());
    }

    /** A share changes only at a loss or a probe, so that of a shorter measurement looks converged by mistake. */
    @Override
    public SuiteTimes times(
            final NetworkPath path, final Map<String, String> params, final Optional<ConfiguredTransport> transport) {
        final IterationTimes times = BulkFlow.of(path, params).competingTimes();
        return SuiteTimes.ANY
                .preferring(times)
                .requiring(
                        new IterationTimes(times.warmUp(), times.measurement().dividedBy(2)));
    }

    @Override
    public LinkUse linkUse() {
        return LinkUse.CONTROLLED;
    }

    @Override
    public boolean supportsLink(final LinkKind link, final Map<String, String> params) {
        return link.forwardsIpPackets();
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
    public boolean needsOrder() {
        return true;
    }

    @Override
    public void validate(final RowRequest row) {
        super.validate(row);
        if (TrialImpairment.of(row.params(), Impairment.NONE)
                        .impairment()
                        .toServer()
                        .meanBitsPerSecond()
                == 0) {
            throw TransportException.badRequest(
                    "suite competing needs a bottleneck: give --impair a rate, such as delay=10ms:rate=20mbit:queue=50k");
        }
    }
}
