package io.fizeau.bench.coordinator.runfolder;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.SliceSettings;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.transports.datagram.trace.TraceSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * JMH's own JSON, made by JMH's own writer: raw data by fork and iteration, percentiles and scores over all forks, exactly as if
 * JMH had run them in one go.
 */
public final class JmhJson {
    /** The start of the option for the number of frames after which JMH resets the stream from a fork. */
    public static final String LINK_RESETS = "-Djmh.link.resetEach=";

    private static final JsonFactory JSON = new JsonFactory();

    private JmhJson() {}

    /**
     * Joins the forks of one row that were run one at a time.
     *
     * @param forks the results of each, in the order run; not empty.
     * @param moreParams parameters of the row that JMH does not know.
     * @return one result whose parameters say how many forks there are.
     */
    public static RunResult merge(final Collection<BenchmarkResult> forks, final Map<String, String> moreParams) {
        final BenchmarkParams one = forks.iterator().next().getParams();
        return new RunResult(withForks(one, forks.size(), moreParams), forks);
    }

    /**
     * The same result, with all that follows from its iterations computed once. JMH computes every secondary result of an iteration anew for
     * each one that it writes, and a fork has fifty.
     *
     * @param result as JMH gave it.
     * @return what is written several times faster.
     */
    public static RunResult computed(final RunResult result) {
        return computed(result, iteration -> List.of());
    }

    /**
     * Like {@link #computed(RunResult)}, with additional secondary results.
     *
     * @param more returns those of an iteration, given its index in the fork.
     */
    public static RunResult computed(final RunResult result, final IntFunction<List<Result<?>>> more) {
        return new RunResult(
                result.getParams(),
                result.getBenchmarkResults().stream()
                        .map(fork -> computed(fork, more))
                        .toList());
    }

    private static BenchmarkResult computed(final BenchmarkResult fork, final IntFunction<List<Result<?>>> more) {
        final List<IterationResult> iterations = new ArrayList<>();
        fork.getIterationResults()
                .forEach(each -> iterations.add(new ComputedIteration(each, more.apply(iterations.size()))));
        final BenchmarkResult computed = new BenchmarkResult(fork.getParams(), iterations, fork.getMetadata());
        fork.getBenchmarkResults().values().forEach(computed::addBenchmarkResult);
        return computed;
    }

    /** Returns a fork with one iteration that aggregates all of its own. Many time slices are costly to keep and to write. */
    public static BenchmarkResult condensed(final BenchmarkResult fork) {
        final IterationParams slices = fork.getParams().getMeasurement();
        final IterationParams whole = new IterationParams(
                slices.getType(),
                1,
                new TimeValue(
                        slices.getTime().getTime() * slices.getCount(),
                        slices.getTime().getTimeUnit()),
                slices.getBatchSize());
        final BenchmarkParams params = with(fork.getParams(), 1, whole, Map.of());
        final IterationResult iteration = new IterationResult(params, whole, null);
        iteration.addResult(fork.getPrimaryResult());
        fork.getSecondaryResults().values().stream()
                .filter(result -> !result.getRole().isDerivative())
                .forEach(iteration::addResult);
        return new BenchmarkResult(params, List.of(new ComputedIteration(iteration, List.of())), fork.getMetadata());
    }

    /**
     * The parameters of a fork without what differs from run to run.
     *
     * @param params the parameters.
     * @return the same without the places of the fork's notes, its traces, its plug-ins and its class archive.
     */
    public static BenchmarkParams comparable(final BenchmarkParams params) {
        return withForks(params, params.getForks(), Map.of());
    }

    /**
     * Writes one result without what only takes place: white space, and the {@code .0} of whole numbers.
     *
     * @return a JSON object in one line.
     */
    static String format(final RunResult result) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(bytes, false, StandardCharsets.UTF_8)) {
            ResultFormatFactory.getInstance(ResultFormatType.JSON, out).writeOut(List.of(result));
        }
        final StringWriter compact = new StringWriter();
        try (JsonParser from = JSON.createParser(bytes.toByteArray());
                JsonGenerator to = JSON.createGenerator(compact)) {
            // JMH writes an array, here of one.
            from.nextToken();
            from.nextToken();
            do {
                if (from.currentToken() == JsonToken.VALUE_NUMBER_FLOAT && isWhole(from.getDoubleValue())) {
                    to.writeNumber((long) from.getDoubleValue());
                } else {
                    to.copyCurrentEvent(from);
                }
                from.nextToken();
            } while (!to.getOutputContext().inRoot());
        } catch (final IOException e) {
            throw new IllegalStateException("JMH's JSON cannot be read", e);
        }
        return compact.toString();
    }

    /**
     * Joins what {@link #format} gave, which is dear for a whole run and cheap for the one row that changed.
     *
     * @param objects JSON objects.
     * @return a JSON array with one line for each object.
     */
    static String array(final Collection<String> objects) {
        return "[" + String.join(",\n", objects) + "]\n";
    }

    /** One iteration. Immutable once it is made. */
    @SuppressWarnings({"rawtypes", "serial"}) // as JMH has it; never serialised
    private static final class ComputedIteration extends IterationResult {
        private final transient Result primary;
        private final transient Map<String, Result> secondary;

        ComputedIteration(final IterationResult iteration, final List<Result<?>> more) {
            super(iteration.getBenchmarkParams(), iteration.getParams(), iteration.getMetadata());
            addResults(iteration.getRawPrimaryResults());
            addResults(iteration.getRawSecondaryResults().values());
            this.primary = iteration.getPrimaryResult();
            more.forEach(this::addResult);
            this.secondary = super.getSecondaryResults();
        }

        @Override
        public Result getPrimaryResult() {
            return primary;
        }

        @Override
        public Map<String, Result> getSecondaryResults() {
            return secondary;
        }
    }

    private static boolean isWhole(final double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15;
    }

    private static BenchmarkParams withForks(
            final BenchmarkParams params, final int forks, final Map<String, String> moreParams) {
        return with(params, forks, params.getMeasurement(), moreParams);
    }

    private static BenchmarkParams with(
            final BenchmarkParams params,
            final int forks,
            final IterationParams measurement,
            final Map<String, String> moreParams) {
        final WorkloadParams workload = new WorkloadParams();
        moreParams.forEach((name, value) -> workload.put(name, value, 0));
        for (final String key : params.getParamsKeys()) {
            workload.put(key, params.getParam(key), 0);
        }
        return new BenchmarkParams(
                params.getBenchmark(),
                params.generatedBenchmark(),
                params.shouldSynchIterations(),
                params.getThreads(),
                params.getThreadGroups(),
                params.getThreadGroupLabels(),
                forks,
                params.getWarmupForks(),
                params.getWarmup(),
                measurement,
                params.getMode(),
                workload,
                params.getTimeUnit(),
                params.getOpsPerInvocation(),
                params.getJvm(),
                withoutNotes(params.getJvmArgs()),
                params.getJdkVersion(),
                params.getVmName(),
                params.getVmVersion(),
                params.getJmhVersion(),
                params.getTimeout());
    }

    /** Where a fork leaves its notes and its traces, and where it finds plug-ins and classes, is no part of what was measured. */
    private static List<String> withoutNotes(final Collection<String> jvmArgs) {
        return jvmArgs.stream()
                .filter(argument -> !argument.startsWith("-D" + BenchProperties.NOTES + '=')
                        && !argument.startsWith("-D" + BenchProperties.WARM_UP_LIMIT_MS + '=')
                        && !argument.startsWith("-D" + SliceSettings.PROPERTY + '=')
                        && !argument.startsWith(LINK_RESETS)
                        && !BenchmarkJvm.mapsClasses(argument)
                        && !argument.startsWith("-D" + TraceSettings.DIRECTORY + '=')
                        && !argument.startsWith("-D" + PluginLoader.PROPERTY + '='))
                .toList();
    }
}
