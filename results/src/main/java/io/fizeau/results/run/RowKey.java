package io.fizeau.results.run;

import io.fizeau.results.document.Fields;
import io.fizeau.results.document.NumberParser;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a row: a benchmark and its parameter values.
 *
 * @param benchmark the fully qualified name, {@code package.Class.method}.
 * @param params sorted by name.
 */
public record RowKey(String benchmark, Map<String, String> params) {
    private static final int HASH_FACTOR = 1_000_003;

    /** Copies and sorts the parameters. */
    public RowKey {
        params = Collections.unmodifiableMap(new TreeMap<>(params));
    }

    /** Returns the class and method without the package, such as {@code RoundTripBenchmark.closed}. */
    public String simpleName() {
        final int methodDotIndex = benchmark.lastIndexOf('.');
        final int classDotIndex = benchmark.lastIndexOf('.', methodDotIndex - 1);
        return benchmark.substring(classDotIndex + 1);
    }

    /** Returns the class of a benchmark's name, which is all before the method; empty if there is none. */
    public static String className(final String benchmark) {
        return benchmark.substring(0, Math.max(0, benchmark.lastIndexOf('.')));
    }

    /** Returns the method of a benchmark's name. */
    public static String methodName(final String benchmark) {
        return benchmark.substring(benchmark.lastIndexOf('.') + 1);
    }

    /** Returns the value of a parameter, or an empty string if it is absent. */
    public String param(final String name) {
        return params.getOrDefault(name, "");
    }

    /** Returns the name of the row's variant, or an empty string in a run without variants. */
    public String variant() {
        return param(Variant.PARAMETER);
    }

    /** Returns the transport spec, or an empty string if the benchmark has none. */
    public String transport() {
        return param("transport");
    }

    /**
     * Parses a parameter as a number with an optional suffix: {@code 10k} is 10,000 and {@code 2m} is 2,000,000.
     * Returns NaN if it is absent or not numeric.
     */
    public double number(final String name) {
        return NumberParser.count(param(name));
    }

    /** Returns the offered rate, or its mean if it has steps; NaN if the row has none. */
    public double ratePerSecond() {
        return OfferedRate.parse(param("rate")).map(OfferedRate::meanPerSecond).orElse(Double.NaN);
    }

    /** Returns the size of all requests and responses in bytes, or NaN if the row has none or several. */
    public double messageBytes() {
        return WorkloadLabel.hasWorkload(params) ? Double.NaN : number(WorkloadLabel.MESSAGE_BYTES);
    }

    /** Returns the sizes and the payload for a heading, such as {@code 32 B}. */
    public String workloadLabel() {
        return WorkloadLabel.of(params);
    }

    /** Returns the parameters as {@code name=value;name=value}. */
    public String paramText() {
        return params.entrySet().stream()
                .map(param -> param.getKey() + '=' + param.getValue())
                .collect(Collectors.joining(";"));
    }

    /** Returns the CSV columns that identify the row. */
    public Fields columns() {
        return new Fields()
                .with("benchmark", simpleName())
                .with("transport", transport())
                .with("message_bytes", messageBytes())
                .with("rate", ratePerSecond())
                .with("impair", param("impair"))
                .with("params", params)
                .with("benchmark_full", benchmark);
    }

    /** A map's own hash code is a sum over its entries, which is the same for many rows of a grid. */
    @Override
    public int hashCode() {
        int hash = benchmark.hashCode();
        for (final String value : params.values()) {
            hash = HASH_FACTOR * hash + value.hashCode();
        }
        return hash;
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof RowKey key && benchmark.equals(key.benchmark) && params.equals(key.params);
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder(simpleName());
        params.forEach(
                (name, value) -> text.append(' ').append(name).append('=').append(value));
        return text.toString();
    }

    /** Returns the row's link. Without an impairment, it has no delay, loss or rate limit. */
    public LinkParameter link() {
        return new LinkParameter(param(LinkParameter.NAME));
    }
}
