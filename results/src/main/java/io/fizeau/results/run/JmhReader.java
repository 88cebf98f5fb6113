package io.fizeau.results.run;

import io.fizeau.results.migration.AeronNakLabels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads a JMH JSON result file ({@code -rf json}) of any project. Supports the format of JMH 1.37 and of earlier
 * versions that only lack fields. Thread-safe.
 *
 * @implNote Uses the streaming parser, because a run of 200 rows has about 150 MB of these files, mostly histograms.
 */
public final class JmhReader {
    // Estimates of the retained heap size of each parsed element.
    private static final long RESULT_BYTES = 512;
    private static final long METRIC_BYTES = 192;
    private static final long ARRAY_BYTES = 64;
    private static final long ELEMENT_BYTES = 32;
    private static final long SAMPLE_BYTES = Double.BYTES + Long.BYTES;
    /**
     * The number of samples that are reserved from the memory budget at once. Batching reduces contention between
     * parallel readers.
     */
    private static final int SAMPLE_BATCH_SIZE = 1024;

    /** Far above any real count, and low enough that sums do not overflow in practice. */
    private static final long MAX_SAMPLE_COUNT = 1L << 40;

    private final RunFile file;
    private final RunMemoryBudget budget;

    private JmhReader(final RunFile file) {
        this.file = file;
        this.budget = file.budget();
    }

    /**
     * Returns the results in file order; never empty.
     *
     * @throws ResultsException if the file is unreadable, not JSON, or not a JMH result.
     */
    public static List<JmhResult> read(final RunFile file) {
        // Syntax errors are reported before content errors.
        final Optional<List<JmhResult>> results = JsonFile.parse(file, json -> new JmhReader(file).readResults(json));
        if (results.isEmpty()) {
            throw file.invalid("is not a JMH result: a JSON array was expected");
        }
        if (results.get().isEmpty()) {
            throw file.invalid("contains no result: JMH writes an empty JSON array if every benchmark failed");
        }
        return List.copyOf(results.get());
    }

    private Optional<List<JmhResult>> readResults(final JsonParser json) {
        if (json.nextToken() != JsonToken.START_ARRAY) {
            json.skipChildren();
            return Optional.empty();
        }
        final List<JmhResult> results = new ArrayList<>();
        // Concatenated JMH files yield several top-level arrays.
        while (json.currentToken() == JsonToken.START_ARRAY) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                results.add(readResult(results.size(), json));
            }
            json.nextToken();
        }
        if (json.currentToken() != null) {
            throw file.invalid("is not a JMH result: unexpected content in line "
                    + json.currentTokenLocation().getLineNr() + ", after the JSON array");
        }
        return Optional.of(results);
    }

    private JmhResult readResult(final int index, final JsonParser json) {
        budget.reserve(RESULT_BYTES);
        String benchmark = "";
        String mode = "";
        String jdkVersion = "";
        String vmName = "";
        final List<String> jvmArgs = new ArrayList<>();
        int threads = 1;
        Map<String, String> params = Map.of();
        List<ReportedFork> reports = List.of();
        JmhMetric primary = null;
        final Map<String, JmhMetric> secondary = new HashMap<>();
        final Map<String, String> iterationSettings = new HashMap<>();
        for (String field = firstField(json); field != null; field = json.nextName()) {
            json.nextToken();
            switch (field) {
                case "benchmark" -> benchmark = readText(json);
                case "mode" -> mode = readText(json);
                case "jdkVersion" -> jdkVersion = readText(json);
                case "vmName" -> vmName = readText(json);
                case "jvmArgs" -> readJvmOptions(json, jvmArgs);
                case "warmupIterations", "measurementIterations", JmhResult.BATCH_SIZE ->
                    iterationSettings.put(field, Long.toString(readLong(json, 0)));
                case "warmupTime", "measurementTime" -> iterationSettings.put(field, readText(json));
                case "threads" -> threads = (int) readLong(json, 1);
                case "params" -> params = JsonFile.textMap(JsonFile.tree(json, budget));
                case "primaryMetric" -> {
                    primary = json.isExpectedStartObjectToken() ? readMetric(json, true) : null;
                    json.skipChildren();
                }
                case ReportedFork.FIELD ->
                    reports = JsonFile.tree(json, budget)
                            .valueStream()
                            .map(ManifestReader::report)
                            .toList();
                case "secondaryMetrics" -> readSecondaryMetrics(json, secondary);
                default -> json.skipChildren();
            }
        }
        if (benchmark.isEmpty() || primary == null) {
            throw file.invalid("is not a JMH result: entry " + index + " lacks \"benchmark\" or \"primaryMetric\"");
        }
        return new JmhResult(
                benchmark,
                mode,
                threads,
                jdkVersion,
                List.copyOf(jvmArgs),
                params,
                primary,
                secondary,
                Map.of(
                        JmhResult.MODE, mode,
                        JmhResult.JDK, jdkVersion,
                        JmhResult.VM, vmName,
                        JmhResult.JVM_ARGS, conditionOf(jvmArgs)),
                Map.copyOf(iterationSettings),
                reports);
    }

    /** Keeps the -X options and the system properties, except for paths, which may name a temporary file of one fork. */
    private static String conditionOf(final List<String> jvmArgs) {
        return jvmArgs.stream()
                .filter(option -> option.startsWith("-X") || option.matches("-D[^/\\\\]*"))
                .collect(Collectors.joining(" "));
    }

    private void readJvmOptions(final JsonParser json, final List<String> options) {
        forEachElement(json, () -> {
            budget.reserve(ARRAY_BYTES);
            options.add(readText(json));
        });
    }

    private void readSecondaryMetrics(final JsonParser json, final Map<String, JmhMetric> metrics) {
        for (String label = firstField(json); label != null; label = json.nextName()) {
            json.nextToken();
            budget.reserve(METRIC_BYTES + label.length());
            metrics.put(JmhResult.normalizeLabel(label), readMetric(json, false));
        }
        AeronNakLabels.correct(metrics);
    }

    private JmhMetric readMetric(final JsonParser json, final boolean isPrimary) {
        double score = Double.NaN;
        double scoreError = Double.NaN;
        Map<String, Double> percentiles = Map.of();
        String unit = "";
        final List<ForkData> values = new ArrayList<>();
        final List<ForkData> histograms = new ArrayList<>();
        for (String field = firstField(json); field != null; field = json.nextName()) {
            json.nextToken();
            switch (field) {
                case "score" -> score = readDouble(json);
                case "scoreError" -> scoreError = readDouble(json);
                case "scorePercentiles" -> {
                    percentiles = isPrimary ? readPercentiles(json) : percentiles;
                    json.skipChildren();
                }
                case "scoreUnit" -> unit = readText(json);
                case "rawData" -> forEachElement(json, () -> values.add(readForkValues(json)));
                case "rawDataHistogram" -> forEachElement(json, () -> histograms.add(readForkSamples(json)));
                default -> json.skipChildren();
            }
        }
        return new JmhMetric(score, scoreError, percentiles, unit, histograms.isEmpty() ? values : histograms);
    }

    private Map<String, Double> readPercentiles(final JsonParser json) {
        final Map<String, Double> percentiles = new HashMap<>();
        for (String percent = firstField(json); percent != null; percent = json.nextName()) {
            json.nextToken();
            budget.reserve(ARRAY_BYTES + ELEMENT_BYTES + percent.length());
            percentiles.put(percent, readDouble(json));
        }
        return percentiles;
    }

    private ForkData readForkValues(final JsonParser json) {
        final List<Double> iterations = new ArrayList<>();
        forEachElement(json, () -> iterations.add(readDouble(json)));
        return ForkData.ofValues(iterations);
    }

    private ForkData readForkSamples(final JsonParser json) {
        final List<Samples> iterations = new ArrayList<>();
        forEachElement(json, () -> iterations.add(readSamples(json)));
        return ForkData.ofSamples(iterations);
    }

    /** Reads (value, count) pairs. The loop is inlined by hand, because a run has millions of them. */
    private Samples readSamples(final JsonParser json) {
        budget.reserve(ARRAY_BYTES);
        final Samples.Builder samples = new Samples.Builder();
        long pairCount = 0;
        if (!json.isExpectedStartArrayToken()) {
            json.skipChildren();
            return samples.build();
        }
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (!json.isExpectedStartArrayToken()) {
                json.skipChildren();
                continue;
            }
            double value = Double.NaN;
            long count = 0;
            for (int position = 0; json.nextToken() != JsonToken.END_ARRAY; position++) {
                switch (position) {
                    case 0 -> value = readDouble(json);
                    case 1 -> count = readLong(json, 0);
                    default -> json.skipChildren();
                }
            }
            if (count > MAX_SAMPLE_COUNT) {
                throw file.invalid("is not a JMH result: a sample has the impossible count " + count);
            }
            if (++pairCount % SAMPLE_BATCH_SIZE == 0) {
                budget.reserve(SAMPLE_BATCH_SIZE * SAMPLE_BYTES);
            }
            samples.add(value, count);
        }
        budget.reserve((pairCount % SAMPLE_BATCH_SIZE) * SAMPLE_BYTES);
        return samples.build();
    }

    /** Returns the first field name, or null if the value is an empty object or not an object. */
    private static @Nullable String firstField(final JsonParser json) {
        if (json.isExpectedStartObjectToken()) {
            return json.nextName();
        }
        json.skipChildren();
        return null;
    }

    /** Consumes one complete array element. */
    @FunctionalInterface
    private interface ElementReader {
        void read();
    }

    /** Reads each element of an array, and skips any other value. */
    private void forEachElement(final JsonParser json, final ElementReader elementReader) {
        budget.reserve(ARRAY_BYTES);
        if (json.isExpectedStartArrayToken()) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                budget.reserve(ELEMENT_BYTES);
                elementReader.read();
            }
        } else {
            json.skipChildren();
        }
    }

    /** Returns a scalar as text, or an empty string for any other value. */
    private String readText(final JsonParser json) {
        json.skipChildren();
        budget.reserve(json.getStringLength());
        return json.currentToken().isScalarValue() && json.currentToken() != JsonToken.VALUE_NULL
                ? json.getString()
                : "";
    }

    private static long readLong(final JsonParser json, final long defaultValue) {
        json.skipChildren();
        return json.getValueAsLong(defaultValue);
    }

    private static double readDouble(final JsonParser json) {
        return switch (json.currentToken()) {
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> json.getDoubleValue();
            case VALUE_STRING -> JsonFile.parseNumber(json.getString());
            default -> {
                json.skipChildren();
                yield Double.NaN;
            }
        };
    }
}
