package io.fizeau.results.run;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.fizeau.results.run.JmhResult.Metric;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Reads a JSON file that JMH wrote ({@code -rf json}), of any project. The form is that of JMH 1.37; earlier ones that only lack
 * fields are read too. Thread-safe.
 *
 * @implNote A run folder of 200 rows holds some 150 MB of such files, most of it histograms, so that they are read as a stream and
 *     never as a tree; the benchmark of {@code docs/comparing.md} is the reason.
 */
public final class JmhReader {
    // Estimates of the retained heap.
    private static final long RESULT_BYTES = 512;
    private static final long METRIC_BYTES = 192;
    private static final long ARRAY_BYTES = 64;
    private static final long ELEMENT_BYTES = 32;
    private static final long SAMPLE_BYTES = Double.BYTES + Long.BYTES;
    /** Samples are charged in batches, because parallel readers share the budget. */
    private static final int SAMPLE_BATCH = 1024;

    /** Far above any real count, and low enough that sums do not overflow in practice. */
    private static final long MAX_SAMPLE_COUNT = 1L << 40;

    private final RunFile file;
    private final MemoryBudget budget;

    private JmhReader(final RunFile file) {
        this.file = file;
        this.budget = file.budget();
    }

    /**
     * {@return its results in the order of the file, at least one}
     *
     * @param file what JMH wrote.
     *
     * @throws ResultsException if the file cannot be read, is no JSON, or no JMH result.
     */
    public static List<JmhResult> read(final RunFile file) {
        // What is wrong with the JSON is said before what is wrong with its content.
        final Optional<List<JmhResult>> results = JsonFile.parse(file, json -> new JmhReader(file).results(json));
        if (results.isEmpty()) {
            throw new ResultsException(file, "is not a JMH result: a JSON array was expected");
        }
        if (results.get().isEmpty()) {
            throw new ResultsException(
                    file, "holds no result: an empty JSON array, as JMH writes when every benchmark failed");
        }
        return List.copyOf(results.get());
    }

    private Optional<List<JmhResult>> results(final JsonParser json) throws IOException {
        if (json.nextToken() != JsonToken.START_ARRAY) {
            json.skipChildren();
            return Optional.empty();
        }
        final List<JmhResult> results = new ArrayList<>();
        // Several files of JMH written one after the other into one are several arrays.
        while (json.currentToken() == JsonToken.START_ARRAY) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                results.add(result(results.size(), json));
            }
            json.nextToken();
        }
        if (json.currentToken() != null) {
            throw new ResultsException(
                    file,
                    "is not a JMH result: after the JSON array, line "
                            + json.currentTokenLocation().getLineNr() + " holds something else");
        }
        return Optional.of(results);
    }

    private JmhResult result(final int index, final JsonParser json) throws IOException {
        budget.reserve(RESULT_BYTES);
        String benchmark = "";
        String mode = "";
        String jdkVersion = "";
        String vmName = "";
        String jvmArgs = "";
        int threads = 1;
        Map<String, String> params = Map.of();
        Metric primary = null;
        final Map<String, Metric> secondary = new HashMap<>();
        final Map<String, String> iterationSettings = new HashMap<>();
        for (String field = firstField(json); field != null; field = json.nextFieldName()) {
            json.nextToken();
            switch (field) {
                case "benchmark" -> benchmark = text(json);
                case "mode" -> mode = text(json);
                case "jdkVersion" -> jdkVersion = text(json);
                case "vmName" -> vmName = text(json);
                case "jvmArgs" -> jvmArgs = jvmOptions(json);
                case "warmupIterations", "measurementIterations" ->
                    iterationSettings.put(field, Long.toString(whole(json, 0)));
                case "warmupTime", "measurementTime" -> iterationSettings.put(field, text(json));
                case "threads" -> threads = (int) whole(json, 1);
                case "params" -> params = JsonFile.textMap(JsonFile.tree(json, budget));
                case "primaryMetric" -> {
                    primary = json.isExpectedStartObjectToken() ? metric(json) : null;
                    json.skipChildren();
                }
                case "secondaryMetrics" -> secondary(json, secondary);
                default -> json.skipChildren();
            }
        }
        if (benchmark.isEmpty() || primary == null) {
            throw new ResultsException(
                    file, "is not a JMH result: entry " + index + " lacks \"benchmark\" or \"primaryMetric\"");
        }
        return new JmhResult(
                benchmark,
                mode,
                threads,
                jdkVersion,
                params,
                primary,
                secondary,
                Map.of(
                        JmhResult.MODE, mode,
                        JmhResult.JDK, jdkVersion,
                        JmhResult.VM, vmName,
                        JmhResult.JVM_ARGS, jvmArgs),
                Map.copyOf(iterationSettings));
    }

    /** System properties may name temporary files, which are others in each fork. */
    private String jvmOptions(final JsonParser json) throws IOException {
        final StringJoiner options = new StringJoiner(" ");
        elements(json, () -> {
            final String option = text(json);
            if (option.startsWith("-X")) {
                options.add(option);
            }
        });
        return options.toString();
    }

    private void secondary(final JsonParser json, final Map<String, Metric> metrics) throws IOException {
        for (String label = firstField(json); label != null; label = json.nextFieldName()) {
            json.nextToken();
            budget.reserve(METRIC_BYTES + label.length());
            metrics.put(JmhResult.label(label), metric(json));
        }
    }

    private Metric metric(final JsonParser json) throws IOException {
        double score = Double.NaN;
        double scoreError = Double.NaN;
        double median = Double.NaN;
        String unit = "";
        final List<ForkData> values = new ArrayList<>();
        final List<ForkData> histograms = new ArrayList<>();
        for (String field = firstField(json); field != null; field = json.nextFieldName()) {
            json.nextToken();
            switch (field) {
                case "score" -> score = number(json);
                case "scoreError" -> scoreError = number(json);
                case "scorePercentiles" -> median = median(json);
                case "scoreUnit" -> unit = text(json);
                case "rawData" -> elements(json, () -> values.add(fork(json)));
                case "rawDataHistogram" -> elements(json, () -> histograms.add(forkOfSamples(json)));
                default -> json.skipChildren();
            }
        }
        return new Metric(score, scoreError, median, unit, histograms.isEmpty() ? values : histograms);
    }

    private static double median(final JsonParser json) throws IOException {
        double median = Double.NaN;
        for (String percent = firstField(json); percent != null; percent = json.nextFieldName()) {
            json.nextToken();
            if (percent.equals("50.0")) {
                median = number(json);
            } else {
                json.skipChildren();
            }
        }
        return median;
    }

    private ForkData fork(final JsonParser json) throws IOException {
        final List<Double> iterations = new ArrayList<>();
        elements(json, () -> iterations.add(number(json)));
        return ForkData.ofValues(iterations);
    }

    private ForkData forkOfSamples(final JsonParser json) throws IOException {
        final List<Samples> iterations = new ArrayList<>();
        elements(json, () -> iterations.add(samples(json)));
        return ForkData.ofSamples(iterations);
    }

    /** Each pair is a value and how often it was seen. Written out: a run folder has millions of them. */
    private Samples samples(final JsonParser json) throws IOException {
        budget.reserve(ARRAY_BYTES);
        final Samples.Builder samples = new Samples.Builder();
        long pairs = 0;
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
            for (int at = 0; json.nextToken() != JsonToken.END_ARRAY; at++) {
                switch (at) {
                    case 0 -> value = number(json);
                    case 1 -> count = whole(json, 0);
                    default -> json.skipChildren();
                }
            }
            if (count > MAX_SAMPLE_COUNT) {
                throw new ResultsException(file, "is not a JMH result: a sample has the impossible count " + count);
            }
            if (++pairs % SAMPLE_BATCH == 0) {
                budget.reserve(SAMPLE_BATCH * SAMPLE_BYTES);
            }
            samples.add(value, count);
        }
        budget.reserve((pairs % SAMPLE_BATCH) * SAMPLE_BYTES);
        return samples.build();
    }

    /** The name of the first field of an object; null if it has none, and of what is no object. */
    private static @Nullable String firstField(final JsonParser json) throws IOException {
        if (json.isExpectedStartObjectToken()) {
            return json.nextFieldName();
        }
        json.skipChildren();
        return null;
    }

    /** What is done with one element of an array: it takes the whole of the element. */
    @FunctionalInterface
    private interface Element {
        void read() throws IOException;
    }

    /** What is no array has no elements. */
    private void elements(final JsonParser json, final Element element) throws IOException {
        budget.reserve(ARRAY_BYTES);
        if (json.isExpectedStartArrayToken()) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                budget.reserve(ELEMENT_BYTES);
                element.read();
            }
        } else {
            json.skipChildren();
        }
    }

    /** Numbers and booleans are text too; anything else is an empty string. */
    private String text(final JsonParser json) throws IOException {
        json.skipChildren();
        budget.reserve(json.getTextLength());
        return json.currentToken().isScalarValue() && json.currentToken() != JsonToken.VALUE_NULL ? json.getText() : "";
    }

    private static long whole(final JsonParser json, final long absent) throws IOException {
        json.skipChildren();
        return json.getValueAsLong(absent);
    }

    private static double number(final JsonParser json) throws IOException {
        return switch (json.currentToken()) {
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> json.getDoubleValue();
            case VALUE_STRING -> JsonFile.numberNamed(json.getText());
            default -> {
                json.skipChildren();
                yield Double.NaN;
            }
        };
    }
}
