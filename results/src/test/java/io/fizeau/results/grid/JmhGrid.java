package io.fizeau.results.grid;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.table.RunTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes a JMH result file with planted times, and 1% of noise between forks. */
final class JmhGrid {
    private final ArrayNode results = JsonNodeFactory.instance.arrayNode();
    private final Random random = new Random(1);
    private final Path file;
    private final int forks;

    JmhGrid(Path directory, int forks) {
        this.file = directory.resolve("jmh.json");
        this.forks = forks;
    }

    /**
     * Adds a row for each combination whose time is a number.
     *
     * @param parameters such as {@code impl=a,b size=1,10}.
     */
    JmhGrid add(String benchmark, String parameters, ToDoubleFunction<Map<String, String>> timeNs) {
        return add(benchmark, "avgt", parameters, timeNs);
    }

    JmhGrid add(String benchmark, String mode, String parameters, ToDoubleFunction<Map<String, String>> timeNs) {
        for (Map<String, String> setting : cross(parameters)) {
            double time = timeNs.applyAsDouble(setting);
            if (!Double.isNaN(time)) {
                ObjectNode result = results.addObject()
                        .put("benchmark", "demo." + benchmark)
                        .put("mode", mode);
                setting.forEach(result.putObject("params")::put);
                boolean isRate = mode.equals("thrpt");
                fill(result.putObject("primaryMetric"), isRate ? 1e9 / time : time, isRate ? "ops/s" : "ns/op");
            }
        }
        return this;
    }

    /** Adds a secondary result to every row so far. */
    JmhGrid secondary(String label, String unit, ToDoubleFunction<String> scoreByParameters) {
        results.forEach(result -> fill(
                result.withObject("/secondaryMetrics").putObject(label),
                scoreByParameters.applyAsDouble(result.get("params").toString()),
                unit));
        return this;
    }

    private void fill(ObjectNode metric, double truth, String unit) {
        double[] values = random.doubles(forks)
                .map(_ -> truth * Math.exp(0.01 * random.nextGaussian()))
                .toArray();
        ArrayNode rawData = metric.put("scoreUnit", unit).putArray("rawData");
        double sum = 0;
        for (double value : values) {
            rawData.addArray().add(value).add(value);
            sum += value;
        }
        metric.put("score", sum / forks);
    }

    static List<Map<String, String>> cross(String parameters) {
        List<Map<String, String>> settings = List.of(Map.of());
        for (String parameter : parameters.isEmpty() ? new String[0] : parameters.split(" ", -1)) {
            String[] parts = parameter.split("=", 2);
            settings = settings.stream()
                    .flatMap(setting -> Stream.of(parts[1].split(",", -1)).map(value -> {
                        Map<String, String> longer = new LinkedHashMap<>(setting);
                        longer.put(parts[0], value);
                        return longer;
                    }))
                    .toList();
        }
        return settings;
    }

    RunTable table(String baseline, String... metrics) throws IOException {
        return new RunTable(RunEvaluation.of(
                RunReader.read(Files.writeString(file, results.toString())),
                baseline,
                new RunChecks(List.of(metrics), 0, false, false)));
    }

    /** Returns the default output, with one space in place of any run of white space. */
    String show() throws IOException {
        return squeezed(table(""), true);
    }

    static String squeezed(RunTable table, boolean isAbridged) {
        return OutputFormat.TEXT.render(table, isAbridged).replaceAll("\\s+", " ");
    }
}
