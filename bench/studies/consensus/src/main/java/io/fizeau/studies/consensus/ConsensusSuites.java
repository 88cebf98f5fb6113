package io.fizeau.studies.consensus;

import com.google.auto.service.AutoService;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.suite.RowRequest;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.SuiteProvider;
import io.fizeau.bench.suite.Topology;
import io.fizeau.core.cluster.ConfiguredCluster;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.suite.ChartMetric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteChart;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.suite.SuiteTotal;
import java.util.List;
import java.util.Map;

/** The suites {@code consensus} and {@code failover}. */
@AutoService(SuiteProvider.class)
public final class ConsensusSuites implements SuiteProvider {

    private static final SuiteDescriptor COMMIT = SuiteDescriptor.builder(
                    "consensus", "ConsensusBenchmark.commit", "Commit")
            .scenario("nodes", "leader", "fsync", "idle")
            .primary(Metrics.P50, Metrics.MEAN, Metrics.P99)
            .table(
                    "Commit: one write in flight, from the client's send to the leader's response, after a quorum has logged"
                            + " it; retries: the client's retransmissions per command.",
                    SuiteColumn.of(Metrics.P50),
                    SuiteColumn.of(Metrics.MEAN),
                    SuiteColumn.of(Metrics.P99),
                    SuiteColumn.of("retries", ClusterMetrics.RETRIES))
            .build();

    private static final SuiteDescriptor PIPELINED_COMMITS = SuiteDescriptor.builder(
                    "consensus", "ConsensusBenchmark.commits", "Pipelined commits")
            .scenario("window", "nodes", "leader", "fsync", "idle")
            .diagnosed()
            .primary(Metrics.THROUGHPUT, ClusterMetrics.SLOWEST_COMMIT)
            .table(
                    "Pipelined commits: window: the client's writes in flight; slowest commit: per fork, including"
                            + " log compaction.",
                    SuiteColumn.of("p50", Metrics.percentile("service:p50")),
                    SuiteColumn.of(ClusterMetrics.SLOWEST_COMMIT),
                    SuiteColumn.of("retries", ClusterMetrics.RETRIES))
            .build();

    private static final SuiteDescriptor FAILOVER = SuiteDescriptor.builder("failover", "FailoverBenchmark", "Failover")
            .scenario("fault", "nodes", "electionTimeout", "fsync")
            .primary(ClusterMetrics.UNAVAILABILITY, ClusterMetrics.AVAILABILITY, ClusterMetrics.CATCH_UP)
            .table(
                    "Failover: unavailability: the longest interval without a response during a fault and its recovery; max: of"
                            + " all faults; availability: the fraction of the commands scheduled during the fault that took at most"
                            + " half an election timeout; timeouts: commands without a response after five election timeouts;"
                            + " catch-up: from the end of the fault until every node has applied a new command; restart: the part"
                            + " of it in which a JVM starts; linearizable: the commands whose history passed the check.",
                    SuiteColumn.of(ClusterMetrics.UNAVAILABILITY),
                    SuiteColumn.of("max", ClusterMetrics.MAX_UNAVAILABILITY),
                    SuiteColumn.of("availability", ClusterMetrics.AVAILABILITY),
                    SuiteColumn.of("timeouts", ClusterMetrics.TIMEOUTS),
                    SuiteColumn.of("catch-up", ClusterMetrics.CATCH_UP),
                    SuiteColumn.of("restart", ClusterMetrics.RESTART),
                    SuiteColumn.of("faults", ClusterMetrics.FAULTS),
                    SuiteColumn.of("linearizable", ClusterMetrics.CHECKED_COMMANDS))
            .total(new SuiteTotal("history", ClusterMetrics.CHECKED_COMMANDS, "Linearizable: {} commands checked."))
            .chart(SuiteChart.event("availability", "availability", ChartMetric.of("fault", ClusterMetrics.FAULT_TIME))
                    .withDescription("The commands that got a response within half an election timeout, by intended"
                            + " send time. The fault also hits the commands that are in flight at 0."))
            .build();

    @Override
    public Map<String, String> summaries() {
        return Map.of(
                "consensus", "commit latency and throughput of Raft and Multi-Paxos",
                "failover", "unavailability of a cluster after its leader fails");
    }

    @Override
    public List<Suite> suites() {
        return List.of(new ClusterSuite(COMMIT), new ClusterSuite(PIPELINED_COMMITS), new ClusterSuite(FAILOVER));
    }

    private static final class ClusterSuite extends Suite {

        ClusterSuite(final SuiteDescriptor descriptor) {
            super(descriptor);
        }

        @Override
        public Topology topology() {
            return Topology.CLUSTER;
        }

        /** A node is also a client of the other nodes. */
        @Override
        public int portsPerHost(
                final Map<String, String> params, final ConfiguredTransport transport, final int serverHostCount) {
            final int nodesPerHost =
                    (ClusterParams.setup(params).config().nodeCount() + serverHostCount - 1) / serverHostCount;
            return nodesPerHost
                    * (ConfiguredCluster.require(transport).protocol().portsPerNode()
                            + (transport.listensOnClient() ? 1 : 0));
        }

        @Override
        public List<String> layers() {
            return List.of("raft", "multi-paxos");
        }

        @Override
        public boolean needsLink(final Map<String, String> params) {
            return ClusterParams.hasPartition(params);
        }

        @Override
        public void validate(final RowRequest row) {
            TrialSettings.checkMessageBytes(row.params());
            ClusterParams.check(row.params(), row.registry());
            if (row.usesHosts() && needsLink(row.params())) {
                throw TransportException.badRequest("fault=" + row.params().get("fault")
                        + " cannot be combined with --hosts or --slurm: a partition needs the emulated link");
            }
        }
    }
}
