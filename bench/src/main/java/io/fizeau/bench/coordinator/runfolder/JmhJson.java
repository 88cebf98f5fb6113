package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.agent.SliceSum;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.ClassLoadLog;
import io.fizeau.bench.common.stall.SafepointLog;
import io.fizeau.bench.engine.MemoizedResults;
import io.fizeau.bench.jmh.EventLoopExecutor;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.run.Slices;
import io.fizeau.transports.link.HarnessProperty;
import io.fizeau.transports.link.NamedJava;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.runner.options.TimeValue;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Produces JMH's JSON format with JMH's own writer. Raw data, percentiles and scores over all forks are exactly as if
 * JMH had run the forks in one invocation.
 */
public final class JmhJson {
    /** The prefix of the JVM option that sets the number of frames after which JMH resets a fork's object stream. */
    public static final String LINK_RESET_OPTION = "-Djmh.link.resetEach=";

    /** The prefix of the options for how long a fork waits for its threads at the end. */
    public static final String SHUTDOWN_OPTION = "-Djmh.shutdownTimeout";

    private static final JsonFactory JSON = new JsonFactory();

    private JmhJson() {}

    /**
     * Merges the separately run forks of one row into one result with the total fork count.
     *
     * @param forks the results in execution order; not empty.
     * @param extraParams the row's parameters that JMH does not know.
     */
    public static RunResult merge(final Collection<BenchmarkResult> forks, final Map<String, String> extraParams) {
        final BenchmarkParams params = forks.iterator().next().getParams();
        return new RunResult(withForks(params, forks.size(), extraParams), forks);
    }

    /**
     * Returns a copy of a sliced fork's result in which all iterations are merged into one. Keeping and writing each time
     * slice as a separate iteration would be expensive.
     */
    public static BenchmarkResult mergeIterations(final BenchmarkResult fork) {
        final IterationParams sliceParams = fork.getParams().getMeasurement();
        final IterationParams mergedParams = new IterationParams(
                sliceParams.getType(),
                1,
                new TimeValue(
                        sliceParams.getTime().getTime() * sliceParams.getCount(),
                        sliceParams.getTime().getTimeUnit()),
                sliceParams.getBatchSize());
        final BenchmarkParams params = copyWith(fork.getParams(), 1, mergedParams, Map.of());
        final IterationResult iteration = new IterationResult(params, mergedParams, null);
        if (params.getMode() == Mode.SampleTime) {
            iteration.addResult(fork.getPrimaryResult());
        } else {
            final SliceSum sum = new SliceSum(params.getTimeUnit());
            for (final IterationResult slice : fork.getIterationResults()) {
                final Result<?> primary = slice.getPrimaryResult();
                sum.add(
                        List.of(primary),
                        Objects.requireNonNull(slice.getSecondaryResults().get(Slices.DURATION))
                                .getScore());
            }
            sum.addTo(iteration);
        }
        fork.getSecondaryResults().values().stream()
                .filter(result -> !result.getRole().isDerivative())
                .forEach(iteration::addResult);
        return new BenchmarkResult(params, List.of(MemoizedResults.memoize(iteration)), fork.getMetadata());
    }

    /** Returns one of the equal parts of a fork's iterations, as the result of a fork with the given parameters. */
    public static RunResult part(
            final RunResult result, final int part, final int partCount, final Map<String, String> changedParams) {
        final BenchmarkResult fork = result.getBenchmarkResults().iterator().next();
        final IterationParams all = fork.getParams().getMeasurement();
        final int count = all.getCount() / partCount;
        final BenchmarkParams params = copyWith(
                fork.getParams(),
                1,
                new IterationParams(all.getType(), count, all.getTime(), all.getBatchSize()),
                changedParams);
        final List<IterationResult> iterations =
                List.copyOf(fork.getIterationResults()).subList(part * count, (part + 1) * count);
        return new RunResult(params, List.of(new BenchmarkResult(params, iterations, fork.getMetadata())));
    }

    /** Returns an iteration of the given time as the result of a fork with other values of its parameters. */
    public static RunResult ofIteration(
            final IterationResult iteration, final TimeValue time, final Map<String, String> values) {
        final Map<String, String> changedParams = new HashMap<>(values);
        changedParams.keySet().retainAll(iteration.getBenchmarkParams().getParamsKeys());
        final BenchmarkParams params = copyWith(
                iteration.getBenchmarkParams(),
                1,
                new IterationParams(IterationType.MEASUREMENT, 1, time, 1),
                changedParams);
        return new RunResult(params, List.of(new BenchmarkResult(params, List.of(iteration))));
    }

    /**
     * Returns a fork's parameters without the JVM options that vary between runs, such as the paths of its notes,
     * plug-ins and CDS archive.
     */
    public static BenchmarkParams normalize(final BenchmarkParams params) {
        return withForks(params, params.getForks(), Map.of());
    }

    /** Returns a result as a one-line JSON object, without whitespace and without the {@code .0} of whole numbers. */
    static String format(final RunResult result) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(bytes, false, StandardCharsets.UTF_8)) {
            ResultFormatFactory.getInstance(ResultFormatType.JSON, out).writeOut(List.of(result));
        }
        final StringWriter compactJson = new StringWriter();
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), bytes.toByteArray());
                JsonGenerator generator = JSON.createGenerator(ObjectWriteContext.empty(), compactJson)) {
            // Skips the start of JMH's single-element array.
            parser.nextToken();
            parser.nextToken();
            do {
                if (parser.currentToken() == JsonToken.VALUE_NUMBER_FLOAT && isWhole(parser.getDoubleValue())) {
                    generator.writeNumber((long) parser.getDoubleValue());
                } else {
                    generator.copyCurrentEvent(parser);
                }
                parser.nextToken();
            } while (!generator.streamWriteContext().inRoot());
        }
        return compactJson.toString();
    }

    /**
     * Joins objects from {@link #format} into a JSON array with one per line. Formatting is expensive, so callers
     * reformat only the row that changed.
     */
    static String joinAsArray(final Collection<String> objects) {
        return "[" + String.join(",\n", objects) + "]\n";
    }

    private static boolean isWhole(final double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15;
    }

    private static BenchmarkParams withForks(
            final BenchmarkParams params, final int forks, final Map<String, String> extraParams) {
        return copyWith(params, forks, params.getMeasurement(), extraParams);
    }

    /** Returns a copy that has only the named benchmark parameters. */
    public static BenchmarkParams withOnly(final BenchmarkParams params, final Collection<String> keys) {
        return copyWith(params, params.getForks(), params.getMeasurement(), keys, Map.of());
    }

    private static BenchmarkParams copyWith(
            final BenchmarkParams params,
            final int forks,
            final IterationParams measurement,
            final Map<String, String> extra) {
        return copyWith(params, forks, measurement, params.getParamsKeys(), extra);
    }

    private static BenchmarkParams copyWith(
            final BenchmarkParams params,
            final int forks,
            final IterationParams measurement,
            final Collection<String> keys,
            final Map<String, String> extraParams) {
        final WorkloadParams workload = new WorkloadParams();
        for (final String key : keys) {
            workload.put(key, params.getParam(key), 0);
        }
        extraParams.forEach((name, value) -> workload.put(name, value, 0));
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
                withoutHarnessOptions(params.getJvmArgs()),
                params.getJdkVersion(),
                params.getVmName(),
                params.getVmVersion(),
                params.getJmhVersion(),
                params.getTimeout());
    }

    /** Removes the options that configure the harness and do not affect the measurement. */
    private static List<String> withoutHarnessOptions(final Collection<String> jvmArgs) {
        return jvmArgs.stream()
                .filter(argument -> HarnessProperty.of(argument).isEmpty()
                        && !argument.startsWith(LINK_RESET_OPTION)
                        && !argument.startsWith(SHUTDOWN_OPTION)
                        && !argument.startsWith(EventLoopExecutor.OPTION_PREFIX)
                        && !BenchmarkJvm.isCdsFlag(argument)
                        && !SafepointLog.isOwnOption(argument)
                        && !ClassLoadLog.isOwnOption(argument)
                        && !NamedJava.isOwnOption(argument)
                        && !argument.startsWith("-D" + PluginLoader.PROPERTY + '='))
                .toList();
    }
}
