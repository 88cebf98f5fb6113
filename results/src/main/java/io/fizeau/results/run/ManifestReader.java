package io.fizeau.results.run;

import static io.fizeau.results.run.JsonFile.flag;
import static io.fizeau.results.run.JsonFile.integer;
import static io.fizeau.results.run.JsonFile.number;
import static io.fizeau.results.run.JsonFile.text;
import static io.fizeau.results.run.JsonFile.textMap;
import static io.fizeau.results.run.JsonFile.texts;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fizeau.results.document.Json;
import io.fizeau.results.suite.Suite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns {@code manifest.json} into a {@link Manifest}. Lenient about what is absent, strict about the schema. */
final class ManifestReader {

    private ManifestReader() {}

    static Manifest read(final JsonNode root, final RunFiles files) {
        files.budget().reserve(RunReader.FORK_BYTES * root.path("forks").size());
        LegacyManifest.upgrade(root);
        return manifest(
                root,
                text(root, "label"),
                flag(root, "complete", false),
                text(root, "incompleteReason"),
                suites(root.path("suites"), files));
    }

    /** What is known about a run whose manifest is not there. */
    static Manifest absent(final String label, final String reason) {
        return manifest(MissingNode.getInstance(), label, reason.isEmpty(), reason, List.of());
    }

    private static Manifest manifest(
            final JsonNode root,
            final String label,
            final boolean complete,
            final String incompleteReason,
            final List<Suite> suites) {
        return new Manifest(
                label,
                complete,
                incompleteReason,
                text(root, "startedAt"),
                text(root, "endedAt"),
                text(root, "profile"),
                text(root, "topology"),
                texts(root.path("commandLine")),
                textMap(root.path("build")),
                textMap(root.path("host")),
                textMap(root.path("jvm")),
                new Manifest.Rounds(
                        integer(root.path("rounds"), "planned", 0), integer(root.path("rounds"), "finished", 0)),
                root.path("transports")
                        .valueStream()
                        .map(ManifestReader::transport)
                        .toList(),
                root.path("leftOut")
                        .valueStream()
                        .map(node -> new Manifest.LeftOut(text(node, "spec"), text(node, "reason")))
                        .toList(),
                new Manifest.Probes(
                        number(root.path("probes"), "clockCostNs"),
                        number(root.path("probes"), "clockTickNs"),
                        number(root.path("probes"), "unixSocketRttNsBefore"),
                        number(root.path("probes"), "unixSocketRttNsAfter"),
                        number(root.path("probes"), "connectNsBefore"),
                        number(root.path("probes"), "connectNsAfter"),
                        textMap(root.path("probeNotes"))),
                forks(root.path("forks")),
                stopping(root.path("stopping")),
                sweep(root.path("sweep")),
                interleaved(root.path("interleaved")),
                suites,
                textMap(root.path("server")),
                text(root, "impairment"),
                comparison(root));
    }

    private static ComparisonPlan comparison(final JsonNode root) {
        final Map<String, List<String>> order = new HashMap<>();
        root.path("order").properties().forEach(entry -> order.put(entry.getKey(), texts(entry.getValue())));
        return new ComparisonPlan(
                root.has("baseline") ? Optional.of(text(root, "baseline")) : Optional.empty(),
                root.path("variants").valueStream().map(ManifestReader::variant).toList(),
                order);
    }

    private static Variant variant(final JsonNode node) {
        return new Variant(
                text(node, "name"),
                text(node, "transport"),
                text(node, "against"),
                texts(node.path("plugins")),
                text(node, "java"),
                texts(node.path("jvmArgs")),
                textMap(node.path("build")),
                textMap(node.path("jvm")),
                textMap(node.path("server")),
                node.path("transports")
                        .valueStream()
                        .map(ManifestReader::transport)
                        .toList());
    }

    private static TransportEntry transport(final JsonNode node) {
        final String regime = text(node, "regime");
        final String verdict = text(node.path("kit"), "verdict");
        return new TransportEntry(
                text(node, "spec"),
                text(node, "name"),
                texts(node.path("guarantees")),
                regime.isEmpty() ? "spinning" : regime,
                flag(node, "competes", true),
                flag(node, "datagrams", isNamedUdp(text(node, "name"))),
                flag(node, "available", true),
                text(node, "reason"),
                new TransportEntry.Kit(verdict.isEmpty() ? "NOT_RUN" : verdict, text(node.path("kit"), "detail")),
                integer(node, "maxMessageBytes", 0),
                text(node, "bare"));
    }

    /** How runs were read before their manifest said it. */
    private static boolean isNamedUdp(final String transport) {
        return List.of(transport.split("-", -1)).contains("udp");
    }

    /** A suite that a newer version describes otherwise is left out: its rows then appear among the other rows. */
    private static List<Suite> suites(final JsonNode array, final RunFiles files) {
        final List<Suite> suites = new ArrayList<>();
        for (final JsonNode node : array) {
            if (!node.isObject()) {
                throw new ResultsException(
                        files.file("manifest.json"), "is damaged: each entry of \"suites\" must be an object");
            }
            try {
                suites.add(Json.MAPPER.treeToValue(node, Suite.class));
            } catch (final JsonProcessingException e) {
                files.ignored()
                        .add("suite '" + text(node, "label") + "'", "invalid definition, or from a newer version");
            }
        }
        return List.copyOf(suites);
    }

    private static Optional<Stopping> stopping(final JsonNode node) {
        final Stopping.State state = Stream.of(Stopping.State.values())
                .filter(each -> each.name().equals(text(node, "state")))
                .findFirst()
                .orElse(Stopping.State.RUNNING);
        return node.isObject()
                ? Optional.of(new Stopping(number(node, "precision"), integer(node, "timeLimitSeconds", 0), state))
                : Optional.empty();
    }

    private static Optional<Manifest.Sweep> sweep(final JsonNode node) {
        if (!node.isObject()) {
            return Optional.empty();
        }
        final List<Manifest.Edge> edges = node.path("edges")
                .valueStream()
                .map(edge -> new Manifest.Edge(
                        textMap(edge.path("params")),
                        number(edge, "heldPerSecond"),
                        number(edge, "failedPerSecond"),
                        text(edge, "state"),
                        text(edge, "why"),
                        flag(edge, "generatorLimited", false),
                        integer(edge, "part", 0)))
                .toList();
        return Optional.of(new Manifest.Sweep(
                texts(node.path("slo")), number(node, "precision"), integer(node, "repeats", 0), edges));
    }

    private static Optional<Manifest.Interleaved> interleaved(final JsonNode node) {
        return text(node, "id").isEmpty()
                ? Optional.empty()
                : Optional.of(new Manifest.Interleaved(text(node, "id"), text(node, "side"), text(node, "other")));
    }

    private static List<ForkEntry> forks(final JsonNode array) {
        final List<ForkEntry> entries = new ArrayList<>();
        for (final JsonNode node : array) {
            entries.add(new ForkEntry(
                    integer(node, "index", entries.size()),
                    integer(node, "round", 0),
                    text(node, "file"),
                    new RowKey(text(node, "benchmark"), textMap(node.path("params"))),
                    text(node, "status").equals("OK"),
                    text(node, "reason"),
                    textMap(node.path("notes"))));
        }
        return List.copyOf(entries);
    }
}
