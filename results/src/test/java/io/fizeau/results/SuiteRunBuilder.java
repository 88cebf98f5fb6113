package io.fizeau.results;

import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricKind;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes a run of any suite from its descriptor alone. Each value has 1% of seeded noise. */
public final class SuiteRunBuilder {
    private static final double NOISE = 0.01;

    private final RunFolderBuilder builder;
    private final SplittableRandom random;
    private int rounds = 6;
    private Map<Metric, Double> counters = Map.of();
    private ToDoubleFunction<Metric> cpuFactor = metric -> 1;

    public SuiteRunBuilder(Path folder) {
        builder = new RunFolderBuilder(folder);
        // Runs with different names get different noise. The name of a @TempDir is random, so it cannot be a seed.
        random = new SplittableRandom(
                folder.getFileName().toString().replaceFirst("^junit.*", "").hashCode());
        builder.manifest().put("label", folder.getFileName().toString()).put("baseline", "");
    }

    public RunFolderBuilder folder() {
        return builder;
    }

    public SuiteRunBuilder rounds(int count) {
        rounds = count;
        return this;
    }

    /** Scales the CPU times and the suite's own costs of the following rows. */
    public SuiteRunBuilder cpu(ToDoubleFunction<Metric> factor) {
        cpuFactor = factor;
        return this;
    }

    /** Adds secondary results without noise to the following rows. */
    public SuiteRunBuilder counters(Map<Metric, Double> values) {
        counters = values;
        return this;
    }

    /** Adds a variant to the manifest, and returns its node. */
    public ObjectNode variant(String name) {
        ArrayNode variants = builder.manifest().withArray("variants");
        return variants.addObject().put("name", name);
    }

    /** Adds a row whose primary metrics are their typical values times a factor. */
    public SuiteRunBuilder row(SuiteDescriptor suite, Map<String, String> params, ToDoubleFunction<Metric> factor) {
        Map<String, String> all = new HashMap<>(Map.of("transport", "tcp-nio", "messageBytes", "32"));
        all.putAll(params);
        String transport = all.getOrDefault("transport", "");
        if (!builder.manifest().get("transports").findValuesAsString("spec").contains(transport)) {
            builder.transport(transport, "spinning");
        }
        for (int round = 0; round < rounds; round++) {
            fork(suite, all, round, factor);
        }
        return this;
    }

    public SuiteRunBuilder row(SuiteDescriptor suite, Map<String, String> params, double factor) {
        return row(suite, params, metric -> factor);
    }

    private void fork(SuiteDescriptor suite, Map<String, String> params, int round, ToDoubleFunction<Metric> factor) {
        ObjectNode secondary = JsonNodeFactory.instance.objectNode();
        ObjectNode primary = result(1000, "ops/s");
        String distribution = suite.loop() == LoadModel.OPEN ? "response:" : "service:";
        if (suite.primaryMetrics().contains(Metrics.P99)) {
            secondary.set(distribution + "p50", result(1000, "ns"));
        }
        for (Metric metric : RowMetrics.primaryMetrics(suite, new LinkParameter(params.getOrDefault("impair", "")))) {
            // The tail stays above a median that is ten times worse.
            double typical = metric.id().equals("p99") ? 100_000 : metric.unit().equals("fraction") ? 0.94 : 1000;
            double value = typical * factor.applyAsDouble(metric) * (1 + NOISE * random.nextGaussian());
            if (metric.equals(Metrics.THROUGHPUT) || metric.equals(Metrics.TIME)) {
                primary = result(value, metric.equals(Metrics.TIME) ? "ns/op" : "ops/s");
            } else if (metric.equals(Metrics.MEAN)) {
                secondary.set(distribution.replace(":", ""), result(value, "ns"));
            } else if (Metrics.PERCENTILES.contains(metric.id())) {
                secondary.set(distribution + metric.id(), result(value, "ns"));
                secondary.set(distribution + "max", result(1e8, "ns"));
            } else {
                secondary.set(metric.id(), result(value, metric.unit()));
            }
        }
        suite.columns().stream()
                .filter(SuiteColumn::abridged)
                .flatMap(column -> column.metrics().stream())
                .filter(metric -> metric.kind() == MetricKind.COST)
                .forEach(cost -> secondary.set(cost.id(), result(600 * cpuFactor.applyAsDouble(cost), cost.unit())));
        for (Metric cpu : SuiteColumn.CPU.metrics()) {
            secondary.set(
                    cpu.id(),
                    result((cpu.equals(Metrics.SERVER_CPU) ? 800 : 700) * cpuFactor.applyAsDouble(cpu), cpu.unit()));
        }
        counters.forEach((metric, value) -> secondary.set(metric.id(), result(value, metric.unit())));
        builder.fork(
                round,
                "io.fizeau.bench.suite." + suite.benchmark()
                        + (suite.benchmark().contains(".") ? "" : ".any"),
                params,
                suite.primaryMetrics().contains(Metrics.TIME) ? "avgt" : "thrpt",
                primary.toString(),
                secondary.toString());
        if (params.containsKey("impair")) {
            builder.note("link", "tun").note("link.status", "OK");
        }
    }

    private static ObjectNode result(double value, String unit) {
        ObjectNode node =
                JsonNodeFactory.instance.objectNode().put("score", value).put("scoreUnit", unit);
        node.putArray("rawData").addArray().add(value);
        return node;
    }

    public Path write() {
        return builder.write();
    }
}
