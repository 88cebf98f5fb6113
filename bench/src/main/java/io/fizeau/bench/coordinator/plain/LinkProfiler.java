package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.coordinator.link.RunLink;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.jmh.IntervalResult;
import io.fizeau.results.metric.LinkLoad;
import io.fizeau.results.run.DeclaredServerOptions;
import io.fizeau.transports.link.LinkReport;
import java.io.File;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.ExternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.Result;

/**
 * A JMH profiler that configures the emulated link for each fork of {@code benchmarks.jar}. JMH creates one for each row, so the
 * n-th forks of all rows see the same loss schedule. Confined to the thread that runs JMH.
 */
public final class LinkProfiler implements ExternalProfiler {
    /** JMH instantiates a profiler by name, and can pass it only text. */
    static final AtomicReference<RunLink> LINK = new AtomicReference<>();

    private final RunLink link = Objects.requireNonNull(LINK.get(), "no link is open");
    private int forkCount;

    /** Creates a profiler for the link that {@link BenchmarksMain} has opened. */
    public LinkProfiler() {}

    @Override
    public String getDescription() {
        return "The emulated link of -p impair";
    }

    @Override
    public Collection<String> addJVMInvokeOptions(final BenchmarkParams params) {
        return List.of();
    }

    @Override
    public Collection<String> addJVMOptions(final BenchmarkParams params) {
        return link.jvmArguments(row(params));
    }

    @Override
    public void beforeTrial(final BenchmarkParams params) {
        link.beforeFork(row(params), forkCount++);
    }

    @Override
    public Collection<? extends Result<?>> afterTrial(
            final BenchmarkResult result, final long pid, final File stdOut, final File stdErr) {
        final String verdict = link.afterFork().getOrDefault("link.verdict", LinkReport.VERDICT_OK);
        final boolean isFaulty = !verdict.equals(LinkReport.VERDICT_OK);
        if (isFaulty) {
            System.err.println("benchmarks.jar: emulated link: " + verdict);
        }
        return List.of(new IntervalResult(
                LinkLoad.FAULTY_FORKS.id(), isFaulty ? 1 : 0, LinkLoad.FAULTY_FORKS.unit(), AggregationPolicy.SUM));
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
