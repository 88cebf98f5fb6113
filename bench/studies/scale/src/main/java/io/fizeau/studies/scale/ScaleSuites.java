package io.fizeau.studies.scale;

import com.google.auto.service.AutoService;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.Priming;
import io.fizeau.bench.fork.fixture.ThreadLayout;
import io.fizeau.bench.fork.fixture.TrialHost;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.suite.RowRequest;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.SuiteProvider;
import io.fizeau.bench.suite.SuiteTimes;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.studies.scale.connections.ConnectOutcomes;
import io.fizeau.studies.scale.connections.ConnectionSetupTrial;
import io.fizeau.studies.scale.connections.MultiConnectionParams;
import io.fizeau.studies.scale.fanout.FanOutSuite;
import io.fizeau.transports.link.LinkKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The suites {@code connections} and {@code fanout}. */
@AutoService(SuiteProvider.class)
public final class ScaleSuites implements SuiteProvider {

    private static final String MEMORY = "Memory per connection";
    private static final Metric CLIENT_HEAP = Metrics.cost("client:memory.heap", "client heap", "B/connection");

    private static final Metric CLIENT_OFF_HEAP =
            Metrics.cost("client:memory.offHeap", "client off-heap memory", "B/connection");

    private static final Metric SERVER_HEAP = Metrics.cost("server:memory.heap", "server heap", "B/connection");

    private static final Metric SERVER_OFF_HEAP =
            Metrics.cost("server:memory.offHeap", "server off-heap memory", "B/connection");

    private static final SuiteColumn RESUMED =
            SuiteColumn.of("resumed", ConnectionSetupTrial.RESUMED).inAbridgedTable();

    private static final SuiteDescriptor NEW_CONNECTION = SuiteDescriptor.builder(
                    "connections", "ConnectionBenchmark.setUp", "New connection")
            .primary(Metrics.P50, Metrics.P99)
            .table(
                    "New connection: from connect to the response to a first message; open: until the client side is open.",
                    SuiteColumn.of("round trips", ConnectionSetupTrial.ROUND_TRIPS)
                            .inAbridgedTable(),
                    RESUMED,
                    SuiteColumn.of("open p50", Metrics.percentile("opened:p50")),
                    SuiteColumn.CPU,
                    SuiteColumn.ALLOCATION)
            .build();

    private static final SuiteDescriptor HANDSHAKES = SuiteDescriptor.builder(
                    "connections", "ConnectionBenchmark.handshakes", "Concurrent handshakes")
            .scenario("inFlight")
            .primary(Metrics.THROUGHPUT, Metrics.P50)
            .table(
                    "Concurrent handshakes: new connections per second; inFlight: the number of concurrent handshakes;"
                            + " slow: 1 s or more; failed attempts are repeated; overflows: drops at a full backlog.",
                    SuiteColumn.of(Metrics.P99),
                    SuiteColumn.of("slow", ConnectOutcomes.SLOW),
                    SuiteColumn.of("failed", ConnectOutcomes.FAILED),
                    SuiteColumn.of("overflows", ConnectOutcomes.OVERFLOWS),
                    RESUMED,
                    SuiteColumn.CPU,
                    SuiteColumn.ALLOCATION)
            .build();

    private static final SuiteDescriptor ECHOING = SuiteDescriptor.builder(
                    "connections", "ConnectionBenchmark.echoed", "Echoing connections")
            .scenario("connections")
            .primary(Metrics.THROUGHPUT, Metrics.P50)
            .table(
                    "Echoing connections: one message in flight on each; memory is measured for 500"
                            + " or more connections.",
                    SuiteColumn.of(Metrics.P99),
                    SuiteColumn.of("server heap", SERVER_HEAP).inTable(MEMORY),
                    SuiteColumn.of("server off-heap", SERVER_OFF_HEAP).inTable(MEMORY),
                    SuiteColumn.of("client heap", CLIENT_HEAP).inTable(MEMORY),
                    SuiteColumn.of("client off-heap", CLIENT_OFF_HEAP).inTable(MEMORY))
            .build();

    @Override
    public Map<String, String> summaries() {
        return Map.of(
                "connections", "time to connect, and throughput and memory with many connections",
                "fanout", "one sender and many subscribers, by unicast or multicast");
    }

    @Override
    public List<Suite> suites() {
        return List.of(
                new ConnectionSuite(NEW_CONNECTION),
                new ConnectionSuite(HANDSHAKES),
                new ConnectionSuite(ECHOING),
                new FanOutSuite());
    }

    private static final class ConnectionSuite extends Suite {
        ConnectionSuite(final SuiteDescriptor descriptor) {
            super(descriptor);
        }

        @Override
        public Optional<String> unmetRequirement(final ConfiguredTransport transport) {
            return requireReliable(transport);
        }

        /** A relay of UDP sockets keeps one for each connection, and has too few for thousands of setups. */
        @Override
        public boolean supportsLink(final LinkKind link, final Map<String, String> params) {
            return descriptor().equals(ECHOING) || !link.hasUserSpaceRelay() || link.forwardsIpPackets();
        }

        @Override
        public SuiteTimes times(
                final NetworkPath path,
                final Map<String, String> params,
                final Optional<ConfiguredTransport> transport) {
            return super.times(path, params, transport)
                    .withPriming(transport
                            .filter(any -> !descriptor().equals(ECHOING))
                            .map(Priming::connectionTime)
                            .orElse(Duration.ZERO));
        }

        @Override
        public Optional<ThreadLayout> threadLayout(final RowRequest row, final TrialHost host) {
            return Optional.of(MultiConnectionParams.threadLayout(row, host));
        }

        @Override
        public void validate(final RowRequest row) {
            TrialSettings.checkMessageBytes(row.params());
            if (!row.isRemote()) {
                MultiConnectionParams.check(row.params());
            }
            super.validate(row);
        }
    }
}
