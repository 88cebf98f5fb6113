package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.jmh.LatencyProfiler;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.format.OutputFormat;

/**
 * JMH's own output, without the hundreds of secondary results that Fizeau's profilers add. Each row is a run of JMH, so it also omits what
 * JMH prints about a whole run, until {@link #printSummary}.
 */
record FilteredJmhFormat(OutputFormat jmh) implements OutputFormat {
    /** Prints JMH's final table, with only the parameters that distinguish the rows of a benchmark. */
    void printSummary(final Collection<RunResult> results) {
        jmh.endRun(results.stream()
                .map(run -> new RunResult(
                        withVaryingParams(run.getParams(), results),
                        run.getBenchmarkResults().stream()
                                .map(FilteredJmhFormat::filter)
                                .toList()))
                .toList());
    }

    private static BenchmarkParams withVaryingParams(final BenchmarkParams row, final Collection<RunResult> results) {
        final List<BenchmarkParams> rows = results.stream()
                .map(RunResult::getParams)
                .filter(other -> other.getBenchmark().equals(row.getBenchmark()))
                .toList();
        return JmhJson.withOnly(
                row,
                row.getParamsKeys().stream()
                        .filter(key -> rows.stream()
                                .anyMatch(other -> !row.getParam(key).equals(other.getParam(key))))
                        .toList());
    }

    private static BenchmarkResult filter(final BenchmarkResult all) {
        final BenchmarkResult kept = new BenchmarkResult(
                all.getParams(),
                all.getIterationResults().stream()
                        .map(FilteredJmhFormat::filter)
                        .toList(),
                all.getMetadata());
        for (final Result<?> result : all.getBenchmarkResults().values()) {
            if (isForeign(result)) {
                kept.addBenchmarkResult(result);
            }
        }
        return kept;
    }

    private static IterationResult filter(final IterationResult all) {
        final IterationResult kept = new IterationResult(all.getBenchmarkParams(), all.getParams(), all.getMetadata());
        kept.addResults(all.getRawPrimaryResults());
        for (final Result<?> result : all.getRawSecondaryResults().values()) {
            if (isForeign(result)) {
                kept.addResult(result);
            }
        }
        return kept;
    }

    private static boolean isForeign(final Result<?> result) {
        return !result.getClass().getPackageName().equals(LatencyProfiler.class.getPackageName());
    }

    @Override
    public void iterationResult(
            final BenchmarkParams benchmark,
            final IterationParams params,
            final int iteration,
            final IterationResult result) {
        jmh.iterationResult(benchmark, params, iteration, filter(result));
    }

    @Override
    public void endBenchmark(final @Nullable BenchmarkResult result) {
        if (result != null) {
            jmh.endBenchmark(filter(result));
        }
    }

    @Override
    public void println(final String text) {
        if (!text.startsWith("# Run progress") && !text.startsWith("# Run complete")) {
            jmh.println(text);
        }
    }

    @Override
    public void iteration(final BenchmarkParams benchmark, final IterationParams params, final int iteration) {
        jmh.iteration(benchmark, params, iteration);
    }

    @Override
    public void startBenchmark(final BenchmarkParams params) {
        jmh.startBenchmark(params);
    }

    @Override
    public void print(final String text) {
        jmh.print(text);
    }

    @Override
    public void verbosePrintln(final String text) {
        jmh.verbosePrintln(text);
    }

    @Override
    public void write(final int value) {
        jmh.write(value);
    }

    @Override
    public void write(final byte[] bytes) throws IOException {
        jmh.write(bytes);
    }

    @Override
    public void flush() {
        jmh.flush();
    }

    @Override
    public void close() {
        jmh.flush();
    }

    @Override
    public void startRun() {}

    @Override
    public void endRun(final Collection<RunResult> results) {}
}
