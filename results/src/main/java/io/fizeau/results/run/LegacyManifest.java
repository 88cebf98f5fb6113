package io.fizeau.results.run;

import static io.fizeau.results.run.JsonFile.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds the typed fields that earlier builds did not write to a manifest. Only this class interprets the messages of those
 * builds, whose wording can no longer change.
 */
final class LegacyManifest {
    private static final String IMPAIR = "impair";
    private static final String IMPAIRMENT = "impairment";

    /** The order in which the benchmarks declared these values when manifests did not record it. */
    private static final Map<String, List<String>> DECLARED_ORDER = Map.of(
            "policy", List.of("random", "round-robin", "least-outstanding", "two-choices", "hedged", "tied"),
            "codec", List.of("hand-written", "sbe", "protobuf", "json", "kryo", "java"),
            "fault",
                    List.of(
                            "none",
                            "leader-stops",
                            "leader-partitioned",
                            "leader-slow",
                            "follower-stops",
                            "follower-slow"));

    private LegacyManifest() {}

    /** Modifies the tree in place. Fields that are present stay unchanged. */
    static void upgrade(final JsonNode manifest) {
        LegacyNames.upgrade(manifest);
        addImpairParams(manifest);
        if (manifest instanceof ObjectNode root && !root.has("order") && !root.has("baseline")) {
            final ObjectNode order = root.putObject("order");
            DECLARED_ORDER.forEach((name, values) -> values.forEach(order.putArray(name)::add));
        }
        for (final JsonNode fork : manifest.path("forks")) {
            if (fork.path("notes") instanceof ObjectNode notes && notes.has("link") && !notes.has("link.status")) {
                final String verdict = text(notes, "link.verdict");
                notes.put(
                        "link.status",
                        verdict.equals("ok") ? "OK" : verdict.startsWith("the delay ") ? "DELAY_INACCURATE" : "FAILED");
            }
        }
        for (final JsonNode node : manifest.path("sweep").path("brackets")) {
            if (node instanceof ObjectNode bracket && !bracket.has("generatorLimited")) {
                bracket.put("generatorLimited", text(bracket, "reason").startsWith("the generator"));
            }
        }
    }

    /**
     * The manifest lists the impairments of all rows as {@code a, b over tun}. The notes of a row's forks identify its own,
     * with the seed of the round appended.
     */
    private static void addImpairParams(final JsonNode manifest) {
        final String runImpairment = text(manifest, IMPAIRMENT).replaceFirst(" over \\S+$", "");
        final Map<List<JsonNode>, String> rowImpairments = new HashMap<>();
        for (final JsonNode fork : manifest.path("forks")) {
            final String forkImpairment = text(fork.path("notes"), IMPAIRMENT);
            if (!forkImpairment.isEmpty()) {
                rowImpairments.putIfAbsent(row(fork), forkImpairment.replaceFirst(":seed=-?\\d+", ""));
            }
        }
        final boolean hasParams = manifest.path("forks")
                .valueStream()
                .anyMatch(fork -> fork.path("params").has(IMPAIR));
        final String fallback = hasParams || runImpairment.contains(", ") ? "" : runImpairment;
        for (final JsonNode fork : manifest.path("forks")) {
            final String impairment = rowImpairments.getOrDefault(row(fork), fallback);
            if (fork.path("params") instanceof ObjectNode params
                    && !params.has(IMPAIR)
                    && !impairment.isEmpty()
                    && !impairment.equals("none")) {
                params.put(IMPAIR, impairment);
            }
        }
    }

    private static List<JsonNode> row(final JsonNode fork) {
        return List.of(fork.path("benchmark"), fork.path("params").deepCopy());
    }
}
