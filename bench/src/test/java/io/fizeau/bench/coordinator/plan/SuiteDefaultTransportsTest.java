package io.fizeau.bench.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.registry.Transports;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the suites that have their own default transports: connections and security. */
class SuiteDefaultTransportsTest {
    private static final Suite SECURITY = Suites.forPlanning("SecurityBenchmark.closed");

    private static final String ECHOED = "io.fizeau.bench.suite.ConnectionBenchmark.echoed";
    private static final String HANDSHAKES = "io.fizeau.bench.suite.ConnectionBenchmark.handshakes";
    private static final String SECURED = "io.fizeau.bench.suite.SecurityBenchmark.closed";
    private static final String CLOSED = "io.fizeau.bench.suite.RoundTripBenchmark.closed";

    private final Transports transports = Transports.installed();
    private final Map<String, Map<String, List<String>>> benchmarks = new LinkedHashMap<>();

    SuiteDefaultTransportsTest() {
        benchmarks.put(
                ECHOED,
                params(
                        List.of("tcp-nio", "tcp-nio?wait=select-now", "no-such-thing"),
                        Map.of("connections", List.of("1", "1000", "10000"), "clientThreads", List.of("1"))));
        benchmarks.put(HANDSHAKES, params(List.of("tcp-nio"), Map.of("inFlight", List.of("100"))));
        benchmarks.put(SECURED, params(List.of("tcp-nio+crc32c", "tcp-nio?noDelay=false+crc32c"), Map.of()));
        benchmarks.put(CLOSED, params(List.of("tcp-nio"), Map.of()));
    }

    @Test
    void shouldUseOnlyDefaultTransportsOfSuite() {
        RunPlan plan = plan(Profile.QUICK, List.of(), "connections");

        assertThat(plan.transports())
                .extracting(Object::toString)
                .containsExactlyInAnyOrder("tcp-nio", "tcp-nio?wait=select-now");
        assertThat(plan.skipped()).doesNotContainKey("aeron-ipc");
    }

    @Test
    void shouldNotUseSuiteDefaultsInOtherSuites() {
        RunPlan plan = plan(Profile.THOROUGH, List.of(), "connections", "roundtrip");

        assertThat(plan.rows())
                .filteredOn(row -> row.benchmark().equals(CLOSED))
                .extracting(PlannedRow::transport)
                .contains("tcp-nio", "tcp-nio?wait=select")
                .doesNotContain("tcp-nio?wait=select-now");
    }

    @Test
    void shouldSkipTenThousandConnectionsInQuickProfile() {
        assertThat(plan(Profile.QUICK, List.of("tcp-nio"), "connections").rows())
                .extracting(row -> row.params().get("connections"))
                .contains("1000")
                .doesNotContain("10000");
    }

    @Test
    void shouldAddOneRowWithSeveralClientThreads() {
        for (Profile profile : List.of(Profile.QUICK, Profile.STANDARD)) {
            assertThat(plan(profile, List.of("tcp-nio"), "connections").rows())
                    .filteredOn(row -> "2".equals(row.params().get("clientThreads")))
                    .singleElement()
                    .satisfies(row -> {
                        assertThat(row.params()).containsEntry("connections", "1000");
                        assertThat(row.scenarioLabel()).isEqualTo("echoed clientThreads=2 connections=1000 32 B");
                    });
        }
        assertThat(plan(Profile.QUICK, List.of("tcp-blocking"), "connections").rows())
                .extracting(row -> row.params().getOrDefault("clientThreads", "1"))
                .containsOnly("1");
        assertThat(plan(Profile.QUICK, List.of("tcp-nio"), List.of("-p", "clientThreads=1"), "connections")
                        .rows())
                .extracting(row -> row.params().getOrDefault("clientThreads", "1"))
                .containsOnly("1");
    }

    @Test
    void shouldUseSelectedConnectionCount() {
        assertThat(plan(Profile.QUICK, List.of("tcp-nio"), List.of("-p", "connections=7"), "connections")
                        .rows())
                .filteredOn(row -> row.benchmark().equals(ECHOED))
                .extracting(row -> row.params().get("connections"))
                .containsExactly("7");
    }

    @Test
    void shouldSkipAnUnreliableTransportOnlyInTheSuitesThatNeedDelivery() {
        RunPlan plan = plan(Profile.QUICK, List.of("tcp-nio", "udp"), "connections", "roundtrip");

        assertThat(plan.rows())
                .filteredOn(row -> row.transport().equals("udp"))
                .extracting(PlannedRow::benchmark)
                .containsOnly(CLOSED);
        assertThat(plan.skipped().get("udp")).contains("needs guaranteed delivery");
    }

    @Test
    void shouldMeasureEachUnsecuredBaselineOnce() {
        RunPlan plan = plan(Profile.QUICK, List.of(), "security");

        assertThat(plan.rows())
                .extracting(PlannedRow::transport)
                .containsExactly("tcp-nio", "tcp-nio+crc32c", "tcp-nio?noDelay=false", "tcp-nio?noDelay=false+crc32c");
        assertThat(plan.transports())
                .extracting(Object::toString)
                .containsExactlyInAnyOrder(
                        "tcp-nio", "tcp-nio+crc32c", "tcp-nio?noDelay=false", "tcp-nio?noDelay=false+crc32c");
    }

    @Test
    void shouldWarmUpLongEnoughForTheJdksTlsToBeCompiled() {
        assertThat(Profile.QUICK.warmup(SECURITY)).hasSeconds(4);
        assertThat(Profile.QUICK.warmup(Suites.ROUND_TRIP)).hasSeconds(1);
        assertThat(Profile.THOROUGH.warmup(SECURITY)).hasSeconds(5);
        assertThat(plan(Profile.QUICK, List.of(), "security").forkTime())
                .isEqualTo(Duration.ofSeconds(4 + 1)
                        .plus(JmhArguments.JIT_WARM_UP_ESTIMATE)
                        .plus(RunPlanner.FORK_OVERHEAD));
        assertThat(JmhArguments.parse(List.of("-w", "2s")).forkTime(Profile.QUICK, SECURITY))
                .isEqualTo(Duration.ofSeconds(2 + 1));
    }

    @Test
    void shouldFitSecuritySuiteIntoQuickProfile() {
        RunPlan plan = Plans.planner(BenchmarkCatalog.installed(), transports)
                .plan(experiment(Profile.QUICK, List.of(), List.of("security"), "process", List.of()));

        assertThat(plan.skipped().values()).noneMatch(reason -> reason.contains("budget"));
    }

    @Test
    void shouldAcceptTheBaselineAmongTheSelectedTransports() {
        assertThat(plan(Profile.QUICK, List.of("tcp-nio+crc32c", "tcp-nio"), "security")
                        .rows())
                .extracting(PlannedRow::transport)
                .containsExactly("tcp-nio", "tcp-nio+crc32c");
    }

    @Test
    void shouldRejectTwoTransportsWithExternalServer() {
        assertThatThrownBy(() -> Plans.planner(new BenchmarkCatalog(benchmarks), transports)
                        .plan(experiment(
                                Profile.QUICK,
                                List.of("tcp-nio+crc32c"),
                                List.of("security"),
                                "127.0.0.1:4000",
                                List.of())))
                .isInstanceOf(ExperimentException.class)
                .message()
                .contains("--server 127.0.0.1:4000", "serves one transport")
                .hasLineCount(1);
    }

    private RunPlan plan(Profile profile, List<String> specs, String... suites) {
        return plan(profile, specs, List.of(), suites);
    }

    private RunPlan plan(Profile profile, List<String> specs, List<String> jmh, String... suites) {
        return Plans.planner(new BenchmarkCatalog(benchmarks), transports)
                .plan(experiment(profile, specs, List.of(suites), "process", jmh));
    }

    private static Experiment experiment(
            Profile profile, List<String> specs, List<String> suites, String server, List<String> jmh) {
        return Plans.experiment(
                profile,
                specs,
                List.of(),
                List.of(),
                suites,
                List.of(),
                0,
                1,
                new ServerLocation(server),
                JmhArguments.parse(jmh));
    }

    /** Returns the parameters in alphabetical order, like the catalog. */
    private static Map<String, List<String>> params(List<String> specs, Map<String, List<String>> extraParams) {
        Map<String, List<String>> params = new TreeMap<>(extraParams);
        params.put("transport", specs);
        params.put("messageBytes", List.of("32"));
        params.put("server", List.of("process"));
        return params;
    }
}
