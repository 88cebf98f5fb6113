package io.fizeau.results.migration;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** From {@code fizeau.manifest/3}, whose earlier runs describe the chart of an event as a timeline. */
final class Manifest3 implements RunStep {
    static final Renames BENCHMARKS = new Renames("\\bPlantedLossBenchmark[.]recover$ LossRecoveryBenchmark.recover");

    @Override
    public Renames benchmarks() {
        return BENCHMARKS;
    }

    @Override
    public void upgrade(final ObjectNode manifest) {
        for (final ObjectNode suite : JsonEdits.objects(manifest.path("suites"))) {
            JsonEdits.renameValue(suite, "benchmark", BENCHMARKS);
            if (suite.has("timelines")) {
                final ArrayNode charts = suite.putArray("charts");
                JsonEdits.objects(suite.remove("timelines")).forEach(timeline -> addChart(charts, timeline));
            }
        }
    }

    private static void addChart(final ArrayNode charts, final ObjectNode timeline) {
        final String quantity = timeline.path("quantity").asString("");
        charts.addObject()
                .put("name", quantity.replaceAll("[^a-z0-9]+", "-"))
                .put("form", "EVENT")
                .put("quantity", quantity)
                .put("parameter", "")
                .put("description", timeline.path("description").asString(""))
                .putArray("metrics")
                .addObject()
                .put("label", timeline.path("event").asString(""))
                .set("metric", timeline.get("eventDuration"));
    }
}
