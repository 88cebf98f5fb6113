package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.bench.coordinator.hosts.NamespaceHosts;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.TimeValue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * What a user gets from a command.
 *
 * @param text the plan and the result.
 * @param table the output of {@code show --format json}.
 */
record CommandResult(Path folder, String text, JsonNode table, Map<String, String> rowParams) {
    private static final Pattern ESTIMATE = Pattern.compile("forks?, about (?:(\\d+) min)? ?(?:(\\d+) s)? in total");

    static CommandResult of(Path directory, String commandLine) throws IOException, InterruptedException {
        // An intervention needs valid rows.
        return withTck(
                directory, commandLine.contains("--why") ? commandLine : commandLine.replaceFirst(" ", " --skip-tck "));
    }

    static CommandResult withTck(Path directory, String command) throws IOException, InterruptedException {
        Path home = Files.createTempDirectory(directory, "home");
        Files.createSymbolicLink(
                home.resolve("transports"), Path.of("../transports").toAbsolutePath()); // the bundled plug-ins
        System.out.println("  ./fizeau " + command.replaceAll("\\S*[?&]\\S*", "'$0'"));
        String text = execute(home, command.split(" ", -1));
        try (Stream<Path> files = Files.walk(home)) {
            Path folder = files.filter(file -> file.endsWith("manifest.json"))
                    .min(Comparator.comparingInt(Path::getNameCount))
                    .orElseThrow(() -> new AssertionError(text))
                    .getParent();
            return new CommandResult(folder, text, table(home, folder), Map.of());
        }
    }

    /** Runs a command line on box 0 of some hosts. */
    static CommandResult of(NamespaceHosts hosts, String command) throws IOException, InterruptedException {
        System.out.println("  ./fizeau " + command.replaceAll("\\S*[?&]\\S*", "'$0'"));
        try (FizeauProcess run = hosts.fizeau(command, List.of())) {
            assertThat(run.exitStatus()).as(run.out()).isZero();
            try (FizeauProcess show =
                    hosts.fizeau("show --format=json", List.of(hosts.runFolder().toString()))) {
                show.exitStatus();
                return new CommandResult(
                        hosts.runFolder(), run.out(), new ObjectMapper().readTree(show.out()), Map.of());
            }
        }
    }

    /** Selects the first row with a parameter value, instead of the first of all. */
    CommandResult where(String param, String value) {
        return new CommandResult(folder, text, table, Map.of(param, value));
    }

    /** Returns the selected row. */
    Row row() {
        return row(RunReader.read(folder));
    }

    private Row row(Run run) {
        return run.rows().stream()
                .filter(row -> row.key().params().entrySet().containsAll(rowParams.entrySet()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(text));
    }

    /** Returns a secondary result of JMH in the first row. */
    double secondary(String label) throws IOException {
        return read("jmh.json")
                .path(0)
                .path("secondaryMetrics")
                .path(label)
                .path("score")
                .asDouble(Double.NaN);
    }

    private static JsonNode table(Path home, Path folder) throws IOException, InterruptedException {
        try (FizeauProcess show =
                FizeauProcess.start(home, FizeauProcess::withDefaultJit, "show", folder.toString(), "--format=json")) {
            show.exitStatus(); // a failed fork makes it 1
            return new ObjectMapper().readTree(show.out());
        }
    }

    private static String execute(Path home, String... arguments) throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(home, FizeauProcess::withDefaultJit, arguments)) {
            fizeau.exitStatus();
            return fizeau.out() + fizeau.err();
        }
    }

    /** Returns a metric of the only row, which must be valid or refused. */
    double value(String metric) {
        findings().filter(Finding::invalidates).forEach(finding -> {
            assertThat(finding.kind())
                    .as(finding.text())
                    .isIn(FindingKind.LINK_EMULATOR_LIMITED, FindingKind.TOO_SHORT);
            refuse(finding.text());
        });
        return table.path("records")
                .valueStream()
                .filter(record -> record.path("metric").asString().equals(metric))
                .filter(record -> rowParams.entrySet().stream()
                        .allMatch(param -> record.path("params")
                                .path(param.getKey())
                                .asString()
                                .equals(param.getValue())))
                .findFirst()
                .orElseThrow(() -> new AssertionError(text))
                .path("value")
                .asDouble();
    }

    /** Returns the diagnosis of the only row. */
    Diagnosis diagnosis() {
        return Diagnosis.of(row()).orElseThrow();
    }

    /** Returns the text of a finding of the only row. */
    Optional<String> finding(String kind) {
        return findings()
                .filter(finding -> finding.kind().name().equals(kind))
                .map(Finding::text)
                .findFirst();
    }

    private Stream<Finding> findings() {
        Run run = RunReader.read(folder);
        return Validity.of(run, row(run)).findings().stream()
                .filter(finding -> !finding.kind().equals(FindingKind.TCK_NOT_RUN));
    }

    static void refuse(String reason) {
        abort("refused: " + reason);
    }

    /** Returns JMH's {@code warmupTime} or {@code measurementTime}, rounded up. */
    int seconds(String name) throws IOException {
        TimeValue time =
                TimeValue.fromString(read("jmh.json").path(0).path(name).asString());
        return (int) Math.ceil(time.convertTo(TimeUnit.MILLISECONDS) / 1e3);
    }

    /** Asserts that the plan's estimate was within a factor of two. */
    void assertEstimate() throws IOException {
        Matcher estimate = ESTIMATE.matcher(text);
        assertThat(estimate.find()).as(text).isTrue();
        double plannedSeconds = 60.0 * Integer.parseInt(Objects.requireNonNullElse(estimate.group(1), "0"))
                + Integer.parseInt(Objects.requireNonNullElse(estimate.group(2), "0"));
        JsonNode manifest = read("manifest.json");
        double seconds = Duration.between(
                                Instant.parse(manifest.path("startedAt").asString()),
                                Instant.parse(manifest.path("endedAt").asString()))
                        .toMillis()
                / 1e3;
        System.out.printf(Locale.ROOT, "  took %.0f s, planned %.0f s%n", seconds, plannedSeconds);
        assertThat(seconds).as("the duration").isBetween(plannedSeconds / 2, plannedSeconds * 2);
    }

    private JsonNode read(String file) throws IOException {
        return new ObjectMapper().readTree(folder.resolve(file).toFile());
    }
}
