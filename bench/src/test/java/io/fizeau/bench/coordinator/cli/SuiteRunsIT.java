package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.HostRequirements.assumeTun;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.bench.suite.BuiltInSuites;
import io.fizeau.bench.suite.Suite;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.transports.link.Links;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs one short fork of each built-in suite, from the command line to the report. */
@Tag("ci")
class SuiteRunsIT {
    @TempDir
    Path home;

    static Stream<String> links() {
        return BuiltInSuites.all().stream().map(SuiteRunsIT::link).distinct();
    }

    /** Returns the emulator that needs no privileges, unless the suite rejects it or the transports that it carries. */
    private static String link(Suite suite) {
        boolean isRejected = suite.unmetRequirement(Transports.installed().resolve("arq-selective"))
                        .isPresent()
                || !suite.supportsLink(Links.named("udp-proxy"));
        return suite.linkUse().isRequired() && isRejected ? "tun" : "udp-proxy";
    }

    @ParameterizedTest
    @MethodSource("links")
    void shouldMeasureEverySuite(String link) throws IOException, InterruptedException {
        if (link.equals("tun")) {
            assumeTun();
        }
        List<Suite> suites = BuiltInSuites.all().stream()
                .filter(suite -> link(suite).equals(link))
                .toList();
        List<String> lines = new ArrayList<>(List.of("rounds: 1", "link: " + link));
        lines.add("suites: "
                + suites.stream().map(suite -> suite.descriptor().benchmark()).toList());
        lines.add("perSuite:");
        suites.forEach(suite -> lines.add("  " + suite.descriptor().benchmark() + ": {" + oneRow(suite) + '}'));
        Path file = Files.write(home.resolve("suites.yaml"), lines);

        try (FizeauProcess fizeau = FizeauProcess.start(home, "run", file.toString())) {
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
        assertThat(folder.resolve("report.html"))
                .content()
                .contains(
                        suites.stream().map(suite -> suite.descriptor().title()).toList());
    }

    /** Returns the settings that select the first default value of each parameter. */
    private static String oneRow(Suite suite) {
        boolean usesProxy = suite.linkUse().isRequired() && link(suite).equals("udp-proxy");
        StringBuilder settings = new StringBuilder(usesProxy ? "impair: delay=1ms, " : "");
        StringBuilder jmh = new StringBuilder("jmh: -wi 0 -i 1 -r ");
        jmh.append(usesProxy ? "1500ms" : "200ms");
        defaults(suite).forEach((name, values) -> {
            if (name.equals("transport")) {
                settings.append("transports: ")
                        .append(usesProxy ? "arq-selective" : values[0])
                        .append(", ");
            } else if (name.equals("messageBytes")) {
                settings.append("sizes: ").append(values[0]).append(", ");
            } else if (values.length > 1) {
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
