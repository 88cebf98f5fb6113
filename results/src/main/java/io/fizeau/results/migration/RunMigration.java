package io.fizeau.results.migration;

import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The steps from the version in which a run was stored to today's. It changes no file. Immutable. */
public final class RunMigration {
    private static final String SCHEMA = "schema";
    private static final String MANIFEST = "fizeau.manifest/";
    private static final String STORED_SCHEMA = "storedSchema";

    /** The step at index 0 reads version 1. Versions 5, 8 and 9 only added a form of chart, a flag, and a sweep's requirements. */
    private static final List<RunStep> STEPS = List.of(
            new Manifest1(),
            new Manifest2(),
            new Manifest3(),
            manifest -> {},
            new Manifest5(),
            new Manifest6(),
            manifest -> {},
            manifest -> {});

    private final List<RunStep> steps;

    private RunMigration(final String schema) {
        int first = 0;
        while (first < STEPS.size() && !schema.equals(MANIFEST + (first + 1))) {
            first++;
        }
        steps = STEPS.subList(first, STEPS.size());
    }

    /** Converts a manifest or another JSON file of a run in place, if an earlier release wrote it. */
    public static void upgrade(final JsonNode file) {
        if (file instanceof ObjectNode root) {
            final String schema = root.path(SCHEMA).asString("");
            final List<RunStep> steps = new RunMigration(schema).steps;
            steps.forEach(step -> upgrade(root, step));
            if (!steps.isEmpty()) {
                root.put(SCHEMA, MANIFEST + (STEPS.size() + 1)).put(STORED_SCHEMA, schema);
            } else if (schema.equals("fizeau.trials/1")) {
                root.put(SCHEMA, "fizeau.interventions/1").set("interventions", root.remove("trials"));
            }
        }
    }

    private static void upgrade(final ObjectNode manifest, final RunStep step) {
        for (final ObjectNode fork : JsonEdits.objects(manifest.path("forks"))) {
            fork.put("benchmark", step.benchmarks().apply(fork.path("benchmark").asString("")));
        }
        step.upgrade(manifest);
    }

    /** Returns the migration for the other files of a run, given its {@linkplain #upgrade upgraded} manifest. */
    public static RunMigration of(final JsonNode manifest) {
        return new RunMigration(manifest.path(STORED_SCHEMA).asString(""));
    }

    /** Returns today's full name of a benchmark. */
    public String benchmark(final String storedName) {
        String name = storedName;
        for (final RunStep step : steps) {
            name = step.benchmarks().apply(name);
        }
        return name;
    }

    /** Returns today's label of a secondary result or a histogram log. */
    public String label(final String storedLabel) {
        String label = storedLabel;
        for (final RunStep step : steps) {
            label = step.labels().apply(label);
        }
        return label;
    }

    /**
     * Returns the findings that the reader of the fork's version derived from its results, as in a manifest.
     *
     * @param scores gives the score of a secondary result, or NaN.
     */
    public ArrayNode findings(final Map<String, String> params, final ToDoubleFunction<String> scores) {
        final ArrayNode findings = JsonNodeFactory.instance.arrayNode();
        steps.forEach(step -> step.addFindings(params, scores, findings));
        return findings;
    }
}
