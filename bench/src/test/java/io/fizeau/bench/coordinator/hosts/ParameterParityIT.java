package io.fizeau.bench.coordinator.hosts;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HOSTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.plan.Plans;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.server.RemoteCommand;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.bench.suite.BuiltInSuites;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.HarnessProperty;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LaunchRequest;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkControlServer;
import io.fizeau.transports.link.LinkReport;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.impair.Impairment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Each parameter of each suite is rejected with {@code --hosts}, or gives the row that a single host would measure. The setup of
 * that row then runs in this JVM until it requests its first remote process, which the coordinator must accept. No process starts.
 */
@Tag("hosts")
class ParameterParityIT {
    private static final List<String> ADDRESSES = List.of("192.0.2.1", "192.0.2.2");

    /** The suites that need the emulated link. All others must be accepted, as must all parameters that are not listed as rejected. */
    private static final Set<String> REJECTED_SUITES = Set.of("recovery", "competing", "blackout", "compression");

    /** A value of each parameter, as {@code NAME} or {@code SUITE.NAME}, and where it must take effect. */
    private static final Map<String, Sample> SAMPLES = Map.ofEntries(
            Map.entry("service", server("constant:7us", "constant:7us")),
            Map.entry("sends", server("batched", "sends=batched")),
            Map.entry("serverCpu", server("none", "serverCpu=none")),
            Map.entry("servers", server("2", " 1.0 1.0")),
            Map.entry("balancing.fault", server("slow", " 3.0 ")),
            Map.entry("nodes", server("5", " 5 ")),
            Map.entry("electionTimeout", server("777ms", " 777000us ")),
            Map.entry("fsync", server("7ms", " 7000us ")),
            Map.entry("leader", server("2", " 2 ")),
            Map.entry("idle", server("backoff", " backoff ")),
            // Each request carries its service time.
            Map.entry("balancing.service", client("constant:7ms")),
            Map.entry("caching.service", client("constant:7ms")),
            // The client requests the fault later; see ClusterHostsIT.
            Map.entry("failover.fault", client("leader-paused")),
            Map.entry("faultTime", client("70s")),
            Map.entry("arrivals", client("poisson")),
            Map.entry("cache", client("7%")),
            Map.entry("change", client("7s")),
            Map.entry("clientCpu", client("none")),
            Map.entry("clients", client("7")),
            Map.entry("clientThreads", client("1")),
            Map.entry("codec", client("json")),
            Map.entry("connections", client("7")),
            Map.entry("deadline", client("7s")),
            Map.entry("expiry", client("7s")),
            Map.entry("inFlight", client("7")),
            Map.entry("keys", client("777")),
            Map.entry("limit", client("7s")),
            Map.entry("pause", client("7s")),
            Map.entry("load", client("0.7")),
            Map.entry("policy", client("tied")),
            Map.entry("seed", client("7")),
            Map.entry("sharedDriver", client("true")),
            Map.entry("slowSubscriber", client("100")),
            Map.entry("stale", client("7ms")),
            Map.entry("subscribers", client("7")),
            Map.entry("window", client("7")),
            Map.entry("zipf", client("0.7")),
            Map.entry("balancing.serverCpu", rejected("none")),
            Map.entry("caching.serverCpu", rejected("none")),
            // One host accepts it only with an emulated link.
            Map.entry("maxExtension", new Sample("7s", Effect.PATH, "")),
            // These need the emulated link.
            Map.entry("background", rejected("cubic")),
            Map.entry("congestion", rejected("reno")),
            Map.entry("impaired", rejected("each")),
            Map.entry("packets", rejected("7")),
            Map.entry("pattern", rejected("gap")),
            Map.entry("rtoMin", rejected("7ms")));

    private enum Effect {
        CLIENT,
        SERVER,
        PATH,
        REJECTED
    }

    private record Sample(String value, Effect effect, String inCommand) {}

    private static Sample client(String value) {
        return new Sample(value, Effect.CLIENT, "");
    }

    private static Sample server(String value, String inCommand) {
        return new Sample(value, Effect.SERVER, inCommand);
    }

    private static Sample rejected(String value) {
        return new Sample(value, Effect.REJECTED, "");
    }

    /** Returns each benchmark of the suites as {@code Class.method}. */
    static Stream<String> benchmarks() {
        return BenchmarkEntries.installed().keySet().stream()
                .filter(name ->
                        BuiltInSuites.all().stream().anyMatch(suite -> BenchmarkCatalog.selects(suite.label(), name)))
                .map(name -> name.replaceFirst("([a-z]\\w*\\.)+", ""));
    }

    /** The parameters that an option sets are those of {@code OptionParityIT}. */
    static Stream<Arguments> parameters() {
        return benchmarks()
                .filter(benchmark -> !REJECTED_SUITES.contains(label(benchmark)))
                .flatMap(benchmark -> BenchmarkCatalog.installed().params(fullName(benchmark)).keySet().stream()
                        .filter(name -> !Params.OPTION_BY_PARAM.containsKey(name))
                        .map(name -> Arguments.of(benchmark, name)));
    }

    @ParameterizedTest
    @MethodSource("parameters")
    void shouldTakeEffectWhereItDoesOnOneHostOrBeRejected(String benchmark, String name) {
        Sample sample = SAMPLES.getOrDefault(label(benchmark) + '.' + name, SAMPLES.get(name));
        assertThat(sample).as("add a sample value for the new parameter").isNotNull();
        String transport = name.equals("sharedDriver")
                ? "aeron-udp"
                : label(benchmark).equals("security") ? "tcp-nio+crc32c" : "tcp-nio";
        Experiment experiment = experiment(benchmark, transport, "-p", name + '=' + sample.value());
        if (sample.effect() == Effect.REJECTED) {
            assertThatThrownBy(() -> planOnHosts(experiment))
                    .isInstanceOf(ExperimentException.class)
                    .hasMessageContaining(name);
            return;
        }

        SuitePlan plan = planOnHosts(experiment);

        if (sample.effect() != Effect.PATH) {
            assertThat(plan.rows()).isEqualTo(Plans.plan(experiment, Plans.HOST).rows());
        }
        PlannedRow row = plan.rows().stream()
                .filter(each -> sample.value().equals(each.params().get(name)))
                .findFirst()
                .orElseThrow();
        String command = firstCommand(plan, row);
        List<String> defaults =
                BenchmarkCatalog.installed().params(row.benchmark()).get(name);
        if (sample.effect() == Effect.SERVER) {
            assertThat(command).contains(sample.inCommand());
        }
        if (sample.effect() == Effect.SERVER && !defaults.get(0).equals(sample.value())) {
            SuitePlan other = planOnHosts(experiment(benchmark, transport, "-p", name + '=' + defaults.get(0)));
            assertThat(command).isNotEqualTo(firstCommand(other, other.rows().get(0)));
        }
    }

    /** A suite adds its own options to the spec of some transports. */
    @ParameterizedTest
    @MethodSource("benchmarks")
    void shouldAcceptTheRequestsOfEveryNetworkTransportOrRejectTheSuite(String benchmark) {
        if (REJECTED_SUITES.contains(label(benchmark))) {
            assertThatThrownBy(() -> planOnHosts(experiment(benchmark, ""))).hasMessageContaining("--hosts");
            return;
        }
        List<String> transports = Transports.installed().transports().keySet().stream()
                .filter(name ->
                        Transports.installed().resolve(name).guarantees().has(Guarantee.CROSSES_HOSTS))
                .filter(name -> isAcceptedOnOneHost(experiment(benchmark, name)))
                .toList();
        assertThat(transports).isNotEmpty();

        for (String transport : transports) {
            SuitePlan plan = planOnHosts(experiment(benchmark, transport));
            assertThat(firstCommand(plan, plan.rows().get(plan.rows().size() - 1)))
                    .contains(transport);
        }
    }

    private static boolean isAcceptedOnOneHost(Experiment experiment) {
        try {
            return !Plans.plan(experiment, Plans.HOST).rows().isEmpty();
        } catch (ExperimentException e) {
            return false;
        }
    }

    private static String fullName(String benchmark) {
        return BenchmarkCatalog.installed().find(benchmark).get(0);
    }

    private static String label(String benchmark) {
        return Suites.forPlanning(fullName(benchmark)).label();
    }

    /** Selects few connections, because only a single host drops those that its limits do not allow. */
    private static Experiment experiment(String benchmark, String transport, String... jmh) {
        Experiment experiment =
                Plans.experiment(Plans.SIX_ROUNDS, benchmark, Plans.settings(transport, "", "", "", jmh));
        boolean selectsConnections = Stream.of(jmh).anyMatch(word -> word.startsWith(Params.CONNECTIONS + '='));
        return BenchmarkCatalog.installed().params(fullName(benchmark)).containsKey(Params.CONNECTIONS)
                        && !selectsConnections
                ? experiment.withJmh(Stream.concat(Stream.of(jmh), Stream.of("-p", "connections=2"))
                        .toList())
                : experiment;
    }

    private static SuitePlan planOnHosts(Experiment experiment) {
        return Plans.plan(experiment.with(HOSTS, ADDRESSES), Plans.HOST);
    }

    /** Returns the arguments of the first process that the coordinator would start for a row, without the ID of a cluster. */
    private static String firstCommand(SuitePlan plan, PlannedRow row) {
        LaunchPlan launchPlan = new LaunchPlan(
                plan.transports().stream().map(ConfiguredTransport::spec).toList(),
                List.of(RequestedJvm.DEFAULT),
                ADDRESSES);
        RecordingLink link = new RecordingLink(launchPlan);
        ChainedOptionsBuilder options = new OptionsBuilder()
                .include('^' + Pattern.quote(row.benchmark()) + '$')
                .forks(0)
                .shouldFailOnError(true)
                .verbosity(VerboseMode.SILENT);
        row.params().forEach(options::param);
        try (LinkControlServer server = LinkControlServer.serve(link, error -> {})) {
            System.setProperty(HarnessProperty.LINK.key(), server.path().toString());
            assertThatThrownBy(() -> new Runner(options.build()).run())
                    .isInstanceOf(RunnerException.class)
                    .satisfies(failure -> assertThat(link.request)
                            .as("%s", List.of(failure.getCause().getSuppressed()))
                            .isDone());
        } finally {
            System.clearProperty(HarnessProperty.LINK.key());
        }
        LaunchRequest request = link.request.join();
        // A fork would have the options of the benchmark's annotation.
        JvmCommand jvm = LaunchRoleContract.jvm(BenchmarkEntries.installed()
                .get(row.benchmark())
                .getJvmArgs()
                .get()
                .toArray(String[]::new));
        RemoteCommand command = launchPlan.command(
                new LaunchRequest(request.role(), request.hostIndex(), request.spec(), request.parameters(), jvm),
                host -> "/logs");
        return String.join(" ", ((RemoteCommand.JavaMain) command).arguments()).replaceAll("/logs/\\S+", "");
    }

    /** The hosts of a run, on which no process starts. */
    private static final class RecordingLink implements Link {
        private final CompletableFuture<LaunchRequest> request = new CompletableFuture<>();
        private final LaunchPlan plan;

        RecordingLink(LaunchPlan plan) {
            this.plan = plan;
        }

        @Override
        public List<String> hosts() {
            return List.of("{}", "{}");
        }

        @Override
        public Process start(LaunchRequest launch) {
            request.complete(launch);
            // A server's own report of a failure ends the wait for it at once.
            throw TransportException.badRequest("@fizeau failed as planned");
        }

        @Override
        public String serverBindAddress() {
            return plan.bindAddress(LaunchPlan.SERVER);
        }

        @Override
        public Address routeTo(Address serverAddress) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void apply(Impairment impairment) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void configureTcp(TcpRoute route) {
            throw new UnsupportedOperationException();
        }

        @Override
        public LinkReport report() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Blackout blackout(Duration duration) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {
            // Nothing was opened.
        }
    }
}
