package io.fizeau.studies.balancing;

import com.google.auto.service.AutoService;
import io.fizeau.bench.fork.fixture.IterationTimes;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.suite.RowRequest;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.SuiteProvider;
import io.fizeau.bench.suite.SuiteTimes;
import io.fizeau.bench.suite.Topology;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteChart;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The suites {@code balancing} and {@code caching}. */
@AutoService(SuiteProvider.class)
public final class BalancingSuites implements SuiteProvider {
    /** A row that needs a longer iteration is measured that long only on request. */
    private static final Duration MAX_DEFAULT_TIME = Duration.ofMinutes(2);

    /** The mean time from the intended send time of a request to its response. */
    static final Metric MEAN_RESPONSE_TIME = Metric.lowerIsBetter("balancing:mean", "mean response time", "ns");

    /** What the queueing model predicts for it. */
    private static final Metric EXPECTED_RESPONSE_TIME =
            Metric.descriptive("balancing:expected", "ns").withAggregation(Aggregation.GEOMETRIC_MEAN);

    private static final SuiteDescriptor BALANCING = SuiteDescriptor.builder(
                    "balancing", "BalancingBenchmark", "Balancing")
            .loop(LoadModel.OPEN)
            .compares("policy")
            .scenario("load")
            .primary(MEAN_RESPONSE_TIME, Metrics.P99)
            .table(
                    "Balancing: times are measured from the intended send time; model: the mean for the same arrivals, choices and"
                            + " service times; copies: requests that a second server received; moved: requests sent to another"
                            + " server after a failure.",
                    SuiteColumn.of("mean", MEAN_RESPONSE_TIME),
                    SuiteColumn.of("model", EXPECTED_RESPONSE_TIME),
                    SuiteColumn.of(Metrics.P50),
                    SuiteColumn.of(Metrics.P99),
                    SuiteColumn.of("copies", Metrics.fraction("balancing:copies")),
                    SuiteColumn.of("moved", Metric.descriptive("balancing:moved", "#")),
                    SuiteColumn.of("lost", Metrics.total("balancing:lost")))
            .chart(SuiteChart.trend("balancing", MEAN_RESPONSE_TIME.label(), MEAN_RESPONSE_TIME, "load")
                    .withModel(EXPECTED_RESPONSE_TIME)
                    .withDescription("Load is the servers' utilization without duplicates, and the time includes the"
                            + " service time. The model is a FIFO queue per server, with the same arrivals, choices and"
                            + " service times."))
            .build();

    private static final SuiteDescriptor CACHING = SuiteDescriptor.builder("caching", "CachingBenchmark", "Caching")
            .loop(LoadModel.OPEN)
            .compares("cache", "expiry")
            .primary(MEAN_RESPONSE_TIME, Metrics.P99)
            .table(
                    "Caching: a row names the cache size in percent of the keys, and the TTL (0s: none); stale hits: those whose value had"
                            + " changed; load: the servers' remaining utilization.",
                    SuiteColumn.of("mean", MEAN_RESPONSE_TIME),
                    SuiteColumn.of(Metrics.P50),
                    SuiteColumn.of(Metrics.P99),
                    SuiteColumn.of("hit ratio", Metrics.fraction("caching:hits"))
                            .inAbridgedTable(),
                    SuiteColumn.of("stale hits", Metrics.fraction("caching:stale"))
                            .inAbridgedTable(),
                    SuiteColumn.of("load", Metrics.fraction("caching:load")))
            .build();

    @Override
    public Map<String, String> summaries() {
        return Map.of(
                "balancing", "response time under each load-balancing policy",
                "caching", "response time and server load with a client-side cache");
    }

    @Override
    public List<Suite> suites() {
        return List.of(new ServerPoolSuite(BALANCING), new ServerPoolSuite(CACHING));
    }

    private static final class ServerPoolSuite extends Suite {

        ServerPoolSuite(final SuiteDescriptor descriptor) {
            super(descriptor);
        }

        @Override
        public Topology topology() {
            return Topology.SERVER_POOL;
        }

        @Override
        public Optional<String> unmetRequirement(final ConfiguredTransport transport) {
            return transport.guarantees().has(Guarantee.DUPLEX)
                    ? requireReliable(transport)
                    : Optional.of("a duplex transport");
        }

        @Override
        public int portsPerHost(
                final Map<String, String> params, final ConfiguredTransport transport, final int serverHostCount) {
            return (LoadBalancingSettings.of(params, 0).serverCount() + serverHostCount - 1) / serverHostCount;
        }

        @Override
        public void validate(final RowRequest row) {
            super.validate(row);
            LoadBalancingSettings.of(row.params(), 0);
            if (descriptor().equals(CACHING)) {
                CacheSettings.of(row.params());
            }
        }

        /** The queues must reach their steady state, and yield a precise mean. */
        @Override
        public SuiteTimes times(
                final NetworkPath path,
                final Map<String, String> params,
                final Optional<ConfiguredTransport> transport) {
            final LoadBalancingSettings settings = LoadBalancingSettings.of(params, 0);
            final QueueTimes queues = QueueTimes.of(
                    descriptor().equals(CACHING) ? CacheSettings.of(params).behindCache(settings) : settings);
            final IterationTimes needed = new IterationTimes(Duration.ZERO, queues.iteration());
            return super.times(path, params, transport)
                    .preferring(queues.iteration().compareTo(MAX_DEFAULT_TIME) > 0 ? IterationTimes.ZERO : needed)
                    .requiring(needed);
        }
    }
}
