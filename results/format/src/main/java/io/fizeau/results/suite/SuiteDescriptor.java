package io.fizeau.results.suite;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The descriptor of a benchmark. The summary, the verdicts, the regression gate and the CSV are derived from it.
 * A run stores the descriptors of its benchmarks, so a reader needs no suite. Several suites may share a label; {@code --suites} then selects all of them. Immutable.
 *
 * @param label the name for {@code --suites}.
 * @param benchmark the class, or the class and the method, without the package.
 * @param title the name of the measurement in sentences, tables and charts.
 * @param loop the load model: closed loop or open loop.
 * @param messageLatency whether the percentiles describe single messages on an open connection. Only such suites are
 *     checked against the limits of {@code show --slo}.
 * @param diagnosed whether each row names its bottleneck. The load must be a stream, an open loop, or one message in flight.
 * @param comparedParameter the JMH parameter whose values are compared in a run without variants.
 * @param qualifiers the parameters that apply to only some values of the compared parameter, besides the link's TCP
 *     settings. They are part of a row's name and do not separate scenarios.
 * @param scenarioParameters the parameters that a scenario's heading shows even if all rows have the same value.
 * @param scenarioLabels the words that a heading shows in place of {@code name=value}.
 * @param primaryMetrics the metrics that get verdicts and decide the regression gate. The summary starts with the first
 *     one. If that is a percentile, random loss adds {@link Metrics#MEAN}, which usually takes its place.
 * @param columns the columns of the full table. Primary metrics without a column get one before these columns.
 * @param legend a sentence or two that explain the columns.
 * @param totals the sums over all forks that the result states below its tables.
 * @param charts the charts that the report draws besides those of every suite; at most {@value #MAX_CHARTS}.
 */
public record SuiteDescriptor(
        String label,
        String benchmark,
        String title,
        LoadModel loop,
        boolean messageLatency,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean diagnosed,
        String comparedParameter,
        List<String> qualifiers,
        List<String> scenarioParameters,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, String> scenarioLabels,

        DefaultBaseline defaultBaseline,
        List<Metric> primaryMetrics,
        List<SuiteColumn> columns,
        String legend,
        List<SuiteTotal> totals,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<SuiteChart> charts) {

    /** The name of the JMH parameter that holds a transport spec. */
    public static final String TRANSPORT = "transport";

    /** The value that switches off a parameter whose effect is measured. */
    public static final String NONE = "none";

    /** The most charts that a suite can declare. */
    public static final int MAX_CHARTS = 16;

    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if there is no primary metric, one of them cannot get a verdict, or there are too
     *     many charts.
     */
    public SuiteDescriptor {
        Stream.of(label, benchmark, title, loop, comparedParameter, defaultBaseline, legend)
                .forEach(Objects::requireNonNull);
        qualifiers = List.copyOf(qualifiers);
        scenarioParameters = List.copyOf(scenarioParameters);
        scenarioLabels = Collections.unmodifiableMap(new TreeMap<>(scenarioLabels));
        primaryMetrics = List.copyOf(primaryMetrics);
        columns = List.copyOf(columns);
        totals = List.copyOf(totals);
        charts = List.copyOf(charts);
        if (charts.size() > MAX_CHARTS) {
            throw new IllegalArgumentException(
                    "suite " + label + " declares " + charts.size() + " charts, but the limit is " + MAX_CHARTS);
        }
        if (primaryMetrics.isEmpty()) {
            throw new IllegalArgumentException("suite " + label + " declares no primary metric");
        }
        for (final Metric metric : primaryMetrics) {
            if (metric.better() == MetricDirection.NEITHER || metric.aggregation() != Aggregation.GEOMETRIC_MEAN) {
                throw new IllegalArgumentException("suite " + label + ": primary metric " + metric.id()
                        + " needs a better direction and the geometric mean as its aggregation");
            }
        }
    }

    /**
     * Returns a builder for a suite. By default, the suite is a closed loop that compares transports, with the first
     * transport as the baseline.
     */
    public static DescriptorBuilder builder(final String label, final String benchmark, final String title) {
        return new DescriptorBuilder(label, benchmark, title);
    }

    /**
     * Returns whether a benchmark belongs to this suite.
     *
     * @param fullName package, class and method.
     */
    public boolean containsBenchmark(final String fullName) {
        return matchesName(fullName, benchmark);
    }

    /** Returns the parameters whose values are compared with {@link #NONE} for each transport. */
    public List<String> effectParameters() {
        return defaultBaseline == DefaultBaseline.WITHOUT_QUALIFIERS ? qualifiers : List.of();
    }

    /** Returns whether a row's parameters switch on one of the {@link #effectParameters()}. */
    public boolean hasEffect(final Map<String, String> params) {
        return effectParameters().stream().anyMatch(name -> !NONE.equals(params.getOrDefault(name, NONE)));
    }

    /** Returns the primary metrics, followed by the other metrics of the columns. */
    public List<Metric> metrics() {
        return Stream.concat(primaryMetrics.stream(), columns.stream().flatMap(column -> column.metrics().stream()))
                .distinct()
                .toList();
    }

    /**
     * Returns the ids of the metrics that can get a verdict. If the suite reports p99, the other percentiles and
     * the mean are included too.
     */
    public List<String> comparableMetrics() {
        final Stream<Metric> percentiles = metrics().contains(Metrics.P99)
                ? Stream.concat(Metrics.PERCENTILES.stream().map(Metrics::percentile), Stream.of(Metrics.MEAN))
                : Stream.empty();
        final Stream<Metric> sums = Stream.of(Metrics.CPU)
                .filter(sum -> messageLatency || metrics().containsAll(SuiteColumn.CPU.metrics()));
        return Stream.of(metrics().stream(), percentiles, sums)
                .flatMap(stream -> stream)
                .filter(metric -> metric.better() != MetricDirection.NEITHER
                        && metric.aggregation() == Aggregation.GEOMETRIC_MEAN)
                .map(Metric::id)
                .distinct()
                .toList();
    }

    /**
     * Returns whether {@code Class} or {@code Class.method} names a benchmark.
     *
     * @param fullName package, class and method.
     */
    public static boolean matchesName(final String fullName, final String name) {
        final String className = fullName.substring(0, Math.max(0, fullName.lastIndexOf('.')));
        return ('.' + fullName).endsWith('.' + name) || ('.' + className).endsWith('.' + name);
    }

    @Override
    public String toString() {
        return Stream.of(label, benchmark).distinct().toList().toString();
    }

    /** A builder of a {@link SuiteDescriptor}. Not thread-safe. */
    public static final class DescriptorBuilder {
        private final String label;
        private final String benchmark;
        private final String title;

        private LoadModel loop = LoadModel.CLOSED;
        private boolean isMessageLatency;
        private boolean isDiagnosed;
        private String comparedParameter = TRANSPORT;
        private List<String> qualifiers = List.of();
        private List<String> scenarioParameters = List.of();
        private final Map<String, String> scenarioLabels = new TreeMap<>();
        private DefaultBaseline defaultBaseline = DefaultBaseline.FIRST;
        private List<Metric> primaryMetrics = List.of();
        private List<SuiteColumn> columns = List.of();
        private String legend = "";
        private final List<SuiteTotal> totals = new ArrayList<>();
        private final List<SuiteChart> charts = new ArrayList<>();

        private DescriptorBuilder(final String label, final String benchmark, final String title) {
            this.label = label;
            this.benchmark = benchmark;
            this.title = title;
        }

        /** Sets the load model. */
        public DescriptorBuilder loop(final LoadModel model) {
            loop = model;
            return this;
        }

        /** Declares that the percentiles describe single messages on an open connection. */
        public DescriptorBuilder messageLatency() {
            isMessageLatency = true;
            return this;
        }

        /** Declares that each row names its bottleneck. */
        public DescriptorBuilder diagnosed() {
            isDiagnosed = true;
            return this;
        }

        /** Sets the compared parameter and its qualifiers. */
        public DescriptorBuilder compares(final String parameter, final String... qualifyingParameters) {
            comparedParameter = parameter;
            qualifiers = List.of(qualifyingParameters);
            return this;
        }

        /** Sets the parameters that every heading names. */
        public DescriptorBuilder scenario(final String... parameters) {
            scenarioParameters = List.of(parameters);
            return this;
        }

        /** Sets the words for one value of a parameter in a heading; none to omit a value that all scenarios have. */
        public DescriptorBuilder scenarioLabel(final String parameter, final String value, final String text) {
            scenarioLabels.put(parameter + '=' + value, text);
            return this;
        }

        /** Sets the default baseline. */
        public DescriptorBuilder baseline(final DefaultBaseline baseline) {
            defaultBaseline = baseline;
            return this;
        }

        /** Sets the primary metrics, the most important first. */
        public DescriptorBuilder primary(final Metric... metrics) {
            primaryMetrics = List.of(metrics);
            return this;
        }

        /** Sets the legend and the columns of the full table. */
        public DescriptorBuilder table(final String explanation, final SuiteColumn... tableColumns) {
            legend = explanation;
            columns = List.of(tableColumns);
            return this;
        }

        /** Adds a total. */
        public DescriptorBuilder total(final SuiteTotal total) {
            totals.add(total);
            return this;
        }

        /** Adds a chart. */
        public DescriptorBuilder chart(final SuiteChart chart) {
            charts.add(chart);
            return this;
        }

        /** Returns the descriptor, or throws {@link IllegalArgumentException} if it has no usable primary metric. */
        public SuiteDescriptor build() {
            return new SuiteDescriptor(
                    label,
                    benchmark,
                    title,
                    loop,
                    isMessageLatency,
                    isDiagnosed,
                    comparedParameter,
                    qualifiers,
                    scenarioParameters,
                    scenarioLabels,
                    defaultBaseline,
                    primaryMetrics,
                    columns,
                    legend,
                    totals,
                    charts);
        }
    }
}
