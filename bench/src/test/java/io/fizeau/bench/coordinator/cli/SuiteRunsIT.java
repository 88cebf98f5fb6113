package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.HostRequirements.assumeTun;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.plan.BenchmarkEntries;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.SuiteTrait;
import io.fizeau.results.suite.Suites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs one short fork of each built-in suite, from the command line to the report. */
class SuiteRunsIT {
    @TempDir
    Path home;

    @Test
    void shouldMeasureEverySuiteWithoutPrivileges() throws IOException, InterruptedException {
        assertMeasured("udp-proxy", suite -> !suite.plan().has(SuiteTrait.NEEDS_KERNEL_PROTOCOL));
    }

    @Test
    void shouldMeasureTheSuitesThatNeedTcpOverALink() throws IOException, InterruptedException {
        assumeTun();
        assertMeasured("tun", suite -> suite.plan().has(SuiteTrait.NEEDS_KERNEL_PROTOCOL));
    }

    private void assertMeasured(String link, Predicate<Suite> isSelected) throws IOException, InterruptedException {
        List<Suite> suites = Suites.builtIn().stream().filter(isSelected).toList();
        List<String> lines = new ArrayList<>(List.of("skipTck: true", "rounds: 1", "link: " + link));
        lines.add("suites: " + suites.stream().map(Suite::benchmark).toList());
        lines.add("perSuite:");
        suites.forEach(suite -> lines.add("  " + suite.benchmark() + ": {" + oneRow(suite) + '}'));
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
                        .as(suite.benchmark())
                        .filteredOn(row -> suite.containsBenchmark(row.key().benchmark()))
                        .isNotEmpty()
                        .allSatisfy(row -> assertThat(RowMetrics.primary(row))
                                .extracting(RowMetric::metric)
                                .containsAnyElementsOf(suite.primaryMetrics())));
        assertThat(folder.resolve("report.html"))
                .content()
                .contains(suites.stream().map(Suite::title).toList());
    }

    /** Returns the settings that select the first default value of each parameter. */
    private static String oneRow(Suite suite) {
        boolean usesProxy =
                suite.plan().has(SuiteTrait.NEEDS_LINK) && !suite.plan().has(SuiteTrait.NEEDS_KERNEL_PROTOCOL);
        StringBuilder settings = new StringBuilder(usesProxy ? "impair: delay=1ms, " : "");
        StringBuilder jmh = new StringBuilder("jmh: -wi 0 -i 1 -r ");
        jmh.append(usesProxy && suite.plan().has(SuiteTrait.CONTROLS_LINK) ? "1500ms" : "200ms");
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
                .filter(entry -> suite.containsBenchmark(entry.getUsername()))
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
