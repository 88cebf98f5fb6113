package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.HostRequirements.assumeTun;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.bench.suite.BuiltInSuites;
import io.fizeau.bench.suite.Suite;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.metric.OwnResults;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.transports.link.HarnessProperty;
import io.fizeau.transports.link.Links;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs one short fork of each built-in suite, from the command line to the report. */
@Tag("ci")
class SuiteRunsIT {
    /** The rate is for the suites that need a bottleneck. */
    private static final String LOSSY_LINK = "loss=3%:delay=1ms:rate=100mbit:queue=100k";

    @TempDir
    Path home;

    @Test
    void shouldMeasureEverySuiteThatNeedsNoPrivileges() throws IOException, InterruptedException {
        List<Suite> suites =
                BuiltInSuites.all().stream().filter(suite -> !needsTun(suite)).toList();

        run(
                "udp-proxy",
                suites,
                suite -> suite.linkUse().isRequired()
                        ? "impair: delay=1ms, " + settings(suite, List.of("arq-selective"), "-wi 0 -i 1 -r 1500ms")
                        : settings(suite, defaultTransports(suite).limit(1).toList(), "-wi 0 -i 1 -r 200ms"));
    }

    /** A suite that sets its own impairment runs here too, because it needs the same privileges. */
    @Tag("release")
    @Test
    void shouldMeasureEverySuiteOverALossyLink() throws IOException, InterruptedException {
        assumeTun();
        List<Suite> all = BuiltInSuites.all();
        List<Suite> rejecting = all.stream().filter(this::rejectsLossyLink).toList();
        assertThat(rejecting)
                .as("the suites that this test cannot run over a lossy link")
                .extracting(Suite::label)
                .containsExactlyInAnyOrder("recovery", "compression", "balancing", "caching");
        List<Suite> suites = all.stream()
                .filter(suite -> !rejecting.contains(suite) || needsTun(suite))
                .toList();

        List<Row> rows = run(
                "tun",
                suites,
                suite -> rejecting.contains(suite)
                        ? settings(suite, defaultTransports(suite).limit(1).toList(), "-wi 0 -i 1 -r 200ms")
                        : "impair: '" + LOSSY_LINK + "', "
                                + settings(suite, lossyTransports(suite), lossyJmhOptions(suite)),
                "--skip-tck",
                // The adaptive warm-up has loops of its own, which -wi would skip without this property.
                "--jvm-args=-D" + HarnessProperty.WARM_UP_LIMIT_MS.key() + "=200");

        assertThat(rows)
                .filteredOn(row -> LOSSY_LINK.equals(row.key().params().get("impair")))
                .extracting(row -> row.key().transport())
                .contains("tcp-nio", "udp", "udp+raft");
    }

    /** Runs suites with their settings, and checks that every fork has a result. */
    private List<Row> run(String link, List<Suite> suites, Function<Suite, String> settings, String... options)
            throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>(List.of("rounds: 1", "seed: 1", "link: " + link));
        lines.add("suites: "
                + suites.stream().map(suite -> suite.descriptor().benchmark()).toList());
        lines.add("perSuite:");
        suites.forEach(suite -> lines.add("  " + suite.descriptor().benchmark() + ": {" + settings.apply(suite) + '}'));
        Path file = Files.write(home.resolve("suites.yaml"), lines);

        String[] arguments = Stream.concat(Stream.of("run", file.toString()), Stream.of(options))
                .toArray(String[]::new);
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments)) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
        }

        Path folder = runFolder();
        List<Row> rows = RunReader.read(folder).rows();
        // Checks the forks, because a row reports no latency if a busy host kept an open loop from its rate.
        assertThat(suites)
                .isNotEmpty()
                .allSatisfy(suite -> assertThat(rows)
                        .as(suite.descriptor().benchmark())
                        .filteredOn(row ->
                                suite.descriptor().containsBenchmark(row.key().benchmark()))
                        .isNotEmpty()
                        .allSatisfy(row -> assertThat(RowMetrics.primary(row))
                                .extracting(RowMetric::metric)
                                .containsAnyElementsOf(suite.descriptor().primaryMetrics())));
        assertThat(rows.stream().flatMap(row -> OwnResults.foreignLabels(row).stream()))
                .as(
                        "results that are read as a profiler's: declare them in Metrics or the suite, or give them a prefix")
                .allMatch(label -> label.matches("gc\\..*|p\\d\\.\\d+"));
        assertThat(folder.resolve("report.html"))
                .content()
                .contains(
                        suites.stream().map(suite -> suite.descriptor().title()).toList());
        return rows;
    }

    /** Returns whether a suite needs a link, and rejects the emulator without privileges or the transports that it carries. */
    private static boolean needsTun(Suite suite) {
        boolean isRejected = suite.unmetRequirement(Transports.installed().resolve("arq-selective"))
                        .isPresent()
                || !suite.supportsLink(Links.named("udp-proxy"), Map.of());
        return suite.linkUse().isRequired() && isRejected;
    }

    private boolean rejectsLossyLink(Suite suite) {
        DryRun plan = DryRun.of(home, "run", "--suites", suite.descriptor().benchmark(), "--impair", LOSSY_LINK);
        return plan.status() != 0;
    }

    /** Returns a default transport, and UDP with the same layers if the suite accepts that under loss. */
    private static List<String> lossyTransports(Suite suite) {
        TransportSpec reliable = defaultTransports(suite)
                .map(Transports.installed()::resolve)
                .filter(transport -> transport.guarantees().has(Guarantee.CROSSES_HOSTS))
                .map(ConfiguredTransport::spec)
                .max(Comparator.comparingInt(spec -> spec.layers().size()))
                .orElseThrow();
        ConfiguredTransport unreliable = Transports.installed()
                .resolve(reliable.layers().stream()
                        .map(layer -> '+' + layer.name())
                        .collect(Collectors.joining("", "udp", "")));
        return suite.unmetRequirement(unreliable)
                        .or(() -> suite.unmetRequirementUnderLoss(unreliable))
                        .isPresent()
                ? List.of(reliable.text())
                : List.of(reliable.text(), unreliable.spec().text());
    }

    private static String lossyJmhOptions(Suite suite) {
        return "-wi 1 -w 50ms -i 1 -r 200ms"
                + (defaults(suite).containsKey(IterationExtension.PARAM)
                        ? " -p " + IterationExtension.PARAM + "=0s"
                        : "");
    }

    private static Stream<String> defaultTransports(Suite suite) {
        return Stream.of(defaults(suite).get("transport"));
    }

    /** Returns the settings that select the transports, and the first default value of every other parameter. */
    private static String settings(Suite suite, List<String> transports, String jmhOptions) {
        StringBuilder settings = new StringBuilder("transports: " + transports + ", ");
        StringBuilder jmh = new StringBuilder("jmh: " + jmhOptions);
        defaults(suite).forEach((name, values) -> {
            if (name.equals("messageBytes")) {
                settings.append("sizes: ").append(values[0]).append(", ");
            } else if (values.length > 1 && !name.equals("transport")) {
                jmh.append(" -p ").append(name).append('=').append(values[0]);
            }
        });
        return settings.append(jmh).toString();
    }

    private static Map<String, String[]> defaults(Suite suite) {
        return BenchmarkEntries.installed().values().stream()
                .filter(entry -> suite.descriptor().containsBenchmark(entry.getUsername()))
                .findFirst()
                .orElseThrow()
                .getParams()
                .orElse(Map.of());
    }

    private Path runFolder() throws IOException {
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            return runs.filter(Files::isDirectory).findFirst().orElseThrow();
        }
    }
}
