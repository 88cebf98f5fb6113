package io.fizeau.results.artifact;

import com.fasterxml.jackson.databind.JsonNode;
import io.fizeau.results.run.ResultsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A statement in the docs about a measurement, with the criterion that verifies it.
 *
 * @param id the name in the verdict table.
 * @param doc the page, relative to the working tree.
 * @param quote the page's exact text, ignoring line breaks.
 * @param criterion the criterion; empty if no reference run can verify the claim.
 * @param reproductionNote for a claim without a criterion, what is needed to reproduce it.
 */
record Claim(String id, String doc, String quote, Optional<ClaimCriterion> criterion, String reproductionNote) {
    static final String SCHEMA = "fizeau.claims/1";

    private static final String BENCHMARK_KEY = "benchmark";
    private static final String METRIC_KEY = "metric";
    private static final String DENOMINATOR_KEY = "denominator";

    /**
     * Reads a claims file.
     *
     * @throws ResultsException if the file is unreadable or invalid.
     */
    static List<Claim> read(final Path claimsFile) {
        final ArtifactJsonFile file = ArtifactJsonFile.read(claimsFile, SCHEMA);
        final List<Claim> parsedClaims = new ArrayList<>();
        for (final JsonNode node : file.requireArray("claims")) {
            final String id = file.requireText(node, "a claim", "id");
            final String context = "claim " + id;
            if (parsedClaims.stream().anyMatch(claim -> claim.id().equals(id))) {
                throw file.invalid("has " + context + " twice");
            }
            final boolean isUncheckable = node.has("recorded");
            parsedClaims.add(new Claim(
                    id,
                    file.requireText(node, context, "doc"),
                    file.requireText(node, context, "quote"),
                    isUncheckable ? Optional.empty() : Optional.of(parseCriterion(file, node, context)),
                    isUncheckable ? file.requireText(node, context, "recorded") : ""));
        }
        return List.copyOf(parsedClaims);
    }

    private static ClaimCriterion parseCriterion(
            final ArtifactJsonFile file, final JsonNode node, final String context) {
        final MetricSelector selector = parseSelector(
                node,
                new MetricSelector(
                        file.requireText(node, context, BENCHMARK_KEY),
                        Map.of(),
                        file.requireText(node, context, METRIC_KEY)));
        final Optional<MetricSelector> denominator = node.has(DENOMINATOR_KEY)
                ? Optional.of(parseSelector(node.path(DENOMINATOR_KEY), selector))
                : Optional.empty();
        double low = Double.NEGATIVE_INFINITY;
        double high = Double.POSITIVE_INFINITY;
        if (node.has("value")) {
            final double value = file.requireNumber(node, context, "value");
            final double tolerance = file.requireNumber(node, context, "tolerance");
            low = value / (1 + tolerance);
            high = value * (1 + tolerance);
        }
        if (node.has("atLeast")) {
            low = file.requireNumber(node, context, "atLeast");
        }
        if (node.has("atMost")) {
            high = file.requireNumber(node, context, "atMost");
        }
        if (!(low <= high) || (Double.isInfinite(low) && Double.isInfinite(high))) {
            throw file.invalid(context + " has neither a value with a tolerance nor atLeast or atMost");
        }
        return new ClaimCriterion(
                file.requireText(node, context, "run"),
                selector,
                denominator,
                file.requireText(node, context, "unit"),
                low,
                high);
    }

    /** Parses a selector, which inherits the benchmark, the parameters and the metric that it omits. */
    private static MetricSelector parseSelector(final JsonNode node, final MetricSelector inherited) {
        final Map<String, String> params = new TreeMap<>(inherited.params());
        params.putAll(ArtifactJsonFile.toStringMap(node.path("params")));
        return new MetricSelector(
                node.path(BENCHMARK_KEY).asText(inherited.benchmark()),
                params,
                node.path(METRIC_KEY).asText(inherited.metricName()));
    }
}
