package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.coordinator.runner.ForkRunner;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.results.run.DeclaredServerOptions;
import java.io.File;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.ExternalProfiler;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.Result;

/**
 * A JMH profiler that does for each fork of {@code benchmarks.jar} what the runner of {@code fizeau run} does: it configures the emulated link, and
 * collects the fork's report. JMH creates one for each row, so the n-th forks of all rows see the same loss schedule. Confined to the
 * thread that runs JMH.
 */
public final class ForkProfiler implements ExternalProfiler {
    private final RowReports reports = RowReports.current();
    private int forkCount;

    /** Creates a profiler for the row that {@link JmhRun} is about to run. */
    public ForkProfiler() {}

    @Override
    public String getDescription() {
        return "The emulated link and the reports of the forks";
    }

    @Override
    public Collection<String> addJVMInvokeOptions(final BenchmarkParams params) {
        return List.of();
    }

    @Override
    public Collection<String> addJVMOptions(final BenchmarkParams params) {
        final List<String> options = new ArrayList<>(ForkRunner.SHORT_SHUTDOWN);
        reports.link().ifPresent(link -> options.addAll(link.jvmArguments(row(params))));
        options.add("-D" + BenchProperties.NOTES_PROPERTY + '=' + reports.file());
        return options;
    }

    @Override
    public void beforeTrial(final BenchmarkParams params) {
        reports.link().ifPresent(link -> link.beforeFork(row(params), forkCount++));
    }

    @Override
    public Collection<? extends Result<?>> afterTrial(
            final BenchmarkResult result, final long pid, final File stdOut, final File stdErr) {
        reports.collect(result);
        return List.of();
    }

    @Override
    public boolean allowPrintOut() {
        return true;
    }

    @Override
    public boolean allowPrintErr() {
        return true;
    }

    private static PlannedRow row(final BenchmarkParams params) {
        final Map<String, String> values =
                params.getParamsKeys().stream().collect(Collectors.toMap(name -> name, params::getParam));
        return TransportRows.of(params.getBenchmark(), values, "", 1, DeclaredServerOptions.NONE);
    }
}
