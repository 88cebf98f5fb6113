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

    private static final String METRIC_KEY = "metric";
    private static final String DENOMINATOR_KEY = "denominator";

    /**
     * Reads a claims file.
     *
     * @throws ResultsException if the file is unreadable or invalid.
     */
    static List<Claim> read(final Path claims) {
        final ArtifactJsonFile file = ArtifactJsonFile.read(claims, SCHEMA);
        final List<Claim> parsed = new ArrayList<>();
        for (final JsonNode node : file.list("claims")) {
            final String id = file.text(node, "a claim", "id");
            final String context = "claim " + id;
            if (parsed.stream().anyMatch(claim -> claim.id().equals(id))) {
                throw file.invalid("has " + context + " twice");
            }
            final boolean isRecorded = node.has("recorded");
            parsed.add(new Claim(
                    id,
                    file.text(node, context, "doc"),
                    file.text(node, context, "quote"),
                    isRecorded ? Optional.empty() : Optional.of(parseCriterion(file, node, context)),
                    isRecorded ? file.text(node, context, "recorded") : ""));
        }
        return List.copyOf(parsed);
    }

    private static ClaimCriterion parseCriterion(
            final ArtifactJsonFile file, final JsonNode node, final String context) {
        final MetricSelector selector =
                parseSelector(file, node, context, Map.of(), file.text(node, context, METRIC_KEY));
        final Optional<MetricSelector> denominator = node.has(DENOMINATOR_KEY)
                ? Optional.of(parseSelector(
                        file, node.path(DENOMINATOR_KEY), context, selector.params(), selector.metricName()))
                : Optional.empty();
        double low = Double.NEGATIVE_INFINITY;
        double high = Double.POSITIVE_INFINITY;
        if (node.has("value")) {
            final double value = file.number(node, context, "value");
            final double tolerance = file.number(node, context, "tolerance");
            low = value / (1 + tolerance);
            high = value * (1 + tolerance);
        }
        if (node.has("atLeast")) {
            low = file.number(node, context, "atLeast");
        }
        if (node.has("atMost")) {
            high = file.number(node, context, "atMost");
        }
        if (!(low <= high) || (Double.isInfinite(low) && Double.isInfinite(high))) {
            throw file.invalid(context + " has neither a value with a tolerance nor atLeast or atMost");
        }
        return new ClaimCriterion(
                file.text(node, context, "run"), selector, denominator, file.text(node, context, "unit"), low, high);
    }

    /** Parses a selector. A denominator inherits omitted parameters and the metric from its numerator. */
    private static MetricSelector parseSelector(
            final ArtifactJsonFile file,
            final JsonNode node,
            final String context,
            final Map<String, String> inheritedParams,
            final String metricName) {
        final Map<String, String> params = new TreeMap<>(inheritedParams);
        params.putAll(ArtifactJsonFile.texts(node.path("params")));
        return new MetricSelector(
                file.text(node, context, "benchmark"),
                params,
                node.has(METRIC_KEY) ? file.text(node, context, METRIC_KEY) : metricName);
    }
}
