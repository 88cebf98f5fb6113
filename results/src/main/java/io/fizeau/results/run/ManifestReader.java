package io.fizeau.results.run;

import static io.fizeau.results.run.JsonFile.flag;
import static io.fizeau.results.run.JsonFile.integer;
import static io.fizeau.results.run.JsonFile.number;
import static io.fizeau.results.run.JsonFile.text;
import static io.fizeau.results.run.JsonFile.textMap;
import static io.fizeau.results.run.JsonFile.texts;

import io.fizeau.results.document.Json;
import io.fizeau.results.suite.DescriptorCatalog;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Converts {@code manifest.json} to a {@link Manifest}. Tolerates absent fields. */
final class ManifestReader {

    private ManifestReader() {}

    static Manifest read(final JsonNode root, final RunFiles files) {
        files.budget().reserve(RunMemoryBudget.FORK_BYTES * root.path("forks").size());
        return manifest(
                root,
                text(root, "label"),
                flag(root, "complete", false),
                text(root, "incompleteReason"),
                suites(root.path("suites"), files));
    }

    /** Returns a placeholder for a run without a manifest. */
    static Manifest placeholder(final String label, final String reason) {
        return manifest(MissingNode.getInstance(), label, reason.isEmpty(), reason, DescriptorCatalog.installed());
    }

    private static Manifest manifest(
            final JsonNode root,
            final String label,
            final boolean complete,
            final String incompleteReason,
            final List<SuiteDescriptor> suites) {

        return new Manifest(
                label,
                complete,
                incompleteReason,
                text(root, "startedAt"),
                text(root, "endedAt"),
                text(root, "preset"),
                text(root, "topology"),
                texts(root.path("commandLine")),
                buildFields(root.path("build")),
                textMap(root.path("host")),
                textMap(root.path("jvm")),
                rounds(root.path("rounds")),
                root.path("transports")
                        .valueStream()
                        .map(ManifestReader::transport)
                        .toList(),
                root.path("skipped").valueStream().map(ManifestReader::skipped).toList(),
                root.path("hosts").valueStream().map(ManifestReader::host).toList(),
                networkPath(root.path("networkPath")),
                project(root.path("project")),
                root.path("scenarios")
                        .valueStream()
                        .map(ManifestReader::scenario)
                        .toList(),
                forks(root.path("forks")),
                stopping(root.path("stopping")),
                sweep(root.path("sweep")),
                suites,
                textMap(root.path("server")),
                text(root, "impairment"),
                comparison(root));
    }

    private static ComparisonPlan comparison(final JsonNode root) {
        final Map<String, List<String>> order = new HashMap<>();
        root.path("order").properties().forEach(entry -> order.put(entry.getKey(), texts(entry.getValue())));
        return new ComparisonPlan(
                text(root, "baseline"),
                root.path("variants").valueStream().map(ManifestReader::variant).toList(),
                order,
                texts(root.path("selectedParams")),
                checks(root.path("checks")),
                flag(root, "byHostState", false));
    }

    private static Optional<ProjectCommit> project(final JsonNode node) {
        return node.isObject()
                ? Optional.of(new ProjectCommit(text(node, "commit"), text(node, "date"), flag(node, "dirty", false)))
                : Optional.empty();
    }

    private static ManifestScenario scenario(final JsonNode node) {
        return new ManifestScenario(
                integer(node, "stage", 0),
                integer(node, "rounds", 0),
                Stream.of(MeasurementMethod.values())
                        .filter(method -> method.name().equals(text(node, "method")))
                        .findFirst()
                        .orElse(null),
                text(node, "reason"),
                node.path("rows").valueStream().map(ManifestReader::rowKey).toList());
    }

    private static RowKey rowKey(final JsonNode node) {
        return new RowKey(text(node, "benchmark"), textMap(node.path("params")));
    }

    private static RoundCounts rounds(final JsonNode node) {
        return new RoundCounts(
                integer(node, "planned", 0),
                integer(node, "finished", 0),
                node.path("seed").asLong(0));
    }

    private static SkippedTransport skipped(final JsonNode node) {
        return new SkippedTransport(text(node, "spec"), text(node, "reason"), flag(node, "blocksGate", false));
    }

    private static RunChecks checks(final JsonNode node) {
        final double threshold = number(node, "threshold");
        final JsonNode patterns = node.path("benchmarkThresholds");
        final Map<String, Double> byPattern = new LinkedHashMap<>();
        patterns.propertyNames().forEach(pattern -> byPattern.put(pattern, number(patterns, pattern)));
        return new RunChecks(
                texts(node.path("metrics")),
                new Thresholds(Double.isNaN(threshold) ? 0 : threshold, byPattern),
                flag(node, "failOnRegression", false),
                flag(node, "strict", false));
    }

    private static Variant variant(final JsonNode node) {
        return new Variant(
                text(node, "name"),
                text(node, "transport"),
                text(node, "against"),
                texts(node.path("plugins")),
                text(node, "java"),
                texts(node.path("jvmArgs")),
                text(node, "codeHash"),
                buildFields(node.path("build")),
                textMap(node.path("jvm")),
                textMap(node.path("server")),
                node.path("transports")
                        .valueStream()
                        .map(ManifestReader::transport)
                        .toList());
    }

    private static ManifestHost host(final JsonNode node) {
        return new ManifestHost(
                text(node, "role"),
                text(node, "host"),
                text(node, "address"),
                text(node, "description"),
                flag(node, "sharesKernel", false));
    }

    private static Optional<ManifestPath> networkPath(final JsonNode node) {
        return node.isObject()
                ? Optional.of(
                        new ManifestPath(text(node, "spec"), text(node, "description"), flag(node, "probed", false)))
                : Optional.empty();
    }

    private static ManifestTransport transport(final JsonNode node) {
        final String waitStrategy = text(node, "waitStrategy");
        return new ManifestTransport(
                text(node, "spec"),
                text(node, "name"),
                texts(node.path("guarantees")),
                waitStrategy.isEmpty() ? "spinning" : waitStrategy,
                flag(node, "available", true),
                text(node, "reason"),
                tck(node.path("tck")),
                flag(node, "plugin", false),
                text(node, "baseSpec"),
                texts(node.path("serverOptions")),
                text(node, "titleOption"),
                text(node, "tunedFrom"));
    }

    private static TckOutcome tck(final JsonNode node) {
        final String verdict = text(node, "verdict");
        return verdict.isEmpty()
                ? TckOutcome.notRun(text(node, "detail"))
                : new TckOutcome(
                        verdict,
                        integer(node, "passed", 0),
                        integer(node, "failed", 0),
                        integer(node, "skipped", 0),
                        text(node, "detail"));
    }

    /** Skips suites that cannot be parsed. Their rows are treated as having no suite. */
    private static List<SuiteDescriptor> suites(final JsonNode array, final RunFiles files) {
        final List<SuiteDescriptor> suites = new ArrayList<>();
        for (final JsonNode node : array) {
            if (!node.isObject()) {
                throw files.file("manifest.json").invalid("is damaged: each entry of \"suites\" must be an object");
            }
            try {
                suites.add(Json.MAPPER.treeToValue(node, SuiteDescriptor.class));
            } catch (final JacksonException e) {
                files.ignored().add("suite '" + text(node, "label") + "'", "invalid definition");
            }
        }
        return List.copyOf(suites);
    }

    private static Optional<StoppingStatus> stopping(final JsonNode node) {
        final StoppingState state = Stream.of(StoppingState.values())
                .filter(each -> each.name().equals(text(node, "state")))
                .findFirst()
                .orElse(StoppingState.RUNNING);
        return node.isObject()
                ? Optional.of(
                        new StoppingStatus(number(node, "precision"), integer(node, "timeLimitSeconds", 0), state))
                : Optional.empty();
    }

    private static Optional<SweepResult> sweep(final JsonNode node) {
        if (!node.isObject()) {
            return Optional.empty();
        }
        final List<SweepBracket> brackets = node.path("brackets")
                .valueStream()
                .map(bracket -> new SweepBracket(
                        textMap(bracket.path("params")),
                        number(bracket, "sustainedPerSecond"),
                        number(bracket, "failedPerSecond"),
                        text(bracket, "state"),
                        text(bracket, "reason"),
                        flag(bracket, "generatorLimited", false),
                        integer(bracket, "part", 0)))
                .toList();
        return Optional.of(new SweepResult(
                texts(node.path("slo")),
                texts(node.path("needs")),
                node.path("requiredPerSecond")
                        .valueStream()
                        .map(JsonFile::number)
                        .toList(),
                number(node, "fromPerSecond"),
                number(node, "precision"),
                integer(node, "repeats", 0),
                brackets));
    }

    private static List<ForkEntry> forks(final JsonNode array) {
        final List<ForkEntry> entries = new ArrayList<>();
        for (final JsonNode node : array) {
            final ReportedFork report = report(node);
            entries.add(new ForkEntry(
                    integer(node, "index", entries.size()),
                    integer(node, "round", 0),
                    integer(node, "orderInRound", 0),
                    text(node, "file"),
                    rowKey(node),
                    text(node, "status").equals(ForkEntry.OK),
                    text(node, "reason"),
                    text(node, "startedAt"),
                    text(node, "endedAt"),
                    report.notes(),
                    report.findings()));
        }
        return List.copyOf(entries);
    }

    static ReportedFork report(final JsonNode fork) {
        return new ReportedFork(
                Collections.unmodifiableMap(Note.decode(textMap(fork.path("notes")))), findings(fork.path("findings")));
    }

    static List<ForkFinding> findings(final JsonNode array) {
        return array.valueStream().map(ManifestReader::finding).toList();
    }

    /** Reads an unknown impact as a violation, so that a damaged finding cannot leave its row valid. */
    private static ForkFinding finding(final JsonNode node) {
        final ForkImpact impact = Stream.of(ForkImpact.values())
                .filter(each -> each.name().equals(text(node, "impact")))
                .findFirst()
                .orElse(ForkImpact.VIOLATION);
        return new ForkFinding(text(node, "kind"), impact, text(node, "label"), text(node, "text"));
    }

    private static Map<String, String> buildFields(final JsonNode build) {
        final Map<String, String> fields = new LinkedHashMap<>(JsonFile.textMap(build));
        fields.remove(BuildFields.DEPENDENCIES);
        JsonFile.textMap(build.path(BuildFields.DEPENDENCIES))
                .forEach((library, version) -> fields.put(BuildFields.DEPENDENCY_PREFIX + library, version));
        return Collections.unmodifiableMap(fields);
    }
}
