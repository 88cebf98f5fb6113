package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.common.pin.CoreToCoreLatency;
import io.fizeau.bench.coordinator.link.RunLink;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.coordinator.runner.ForkRunner;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.jmh.ForkHooks;
import io.fizeau.bench.jmh.ForkHooksProfiler;
import io.fizeau.bench.protocol.ForkReport;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.DeclaredServerOptions;
import io.fizeau.results.run.PlannedTimes;
import io.fizeau.results.run.ReportedFork;
import io.fizeau.transports.link.HarnessProperty;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;

/**
 * Does for the forks of the row that JMH runs what the runner of {@code fizeau run} does: it configures the emulated link, and collects
 * their reports. The n-th forks of all rows see the same loss schedule. Only one may be open. Confined to the thread that runs JMH.
 */
final class RowReports implements ForkHooks, AutoCloseable {
    private final Optional<RunLink> link;
    private final PlannedTimes times;
    private final Path directory;
    private final IdentityHashMap<BenchmarkResult, ReportedFork> reports = new IdentityHashMap<>();
    private int forkCount;

    private RowReports(final Optional<RunLink> link, final PlannedTimes times) throws IOException {
        this.times = times;
        this.link = link;
        this.directory = ScratchDirectory.create("fizeau-notes");
    }

    /** Starts a row, with the link that it uses. */
    static RowReports open(final Optional<RunLink> link, final PlannedTimes times) throws IOException {
        final RowReports reports = new RowReports(link, times);
        ForkHooksProfiler.install(reports);
        System.setProperty(HarnessProperty.NOTES.key(), reports.file().toString()); // for -f 0
        return reports;
    }

    @Override
    public List<String> jvmOptions(final BenchmarkParams params) {
        final List<String> options = new ArrayList<>(ForkRunner.SHORT_SHUTDOWN);
        link.ifPresent(used -> options.addAll(used.jvmArguments(row(params))));
        options.add(HarnessProperty.NOTES.option(file()));
        return options;
    }

    @Override
    public void beforeFork(final BenchmarkParams params) {
        link.ifPresent(used -> used.beforeFork(row(params), forkCount++));
    }

    @Override
    public void afterFork(final BenchmarkResult result) {
        collect(result);
    }

    private static PlannedRow row(final BenchmarkParams params) {
        final Map<String, String> values =
                params.getParamsKeys().stream().collect(Collectors.toMap(name -> name, params::getParam));
        return TransportRows.of(params.getBenchmark(), values, "", 1, DeclaredServerOptions.NONE);
    }

    /** Returns the file to which a fork writes its report. */
    private Path file() {
        return directory.resolve("notes.json");
    }

    /** Returns the report of a fork. The first call must precede the next fork. */
    private ReportedFork collect(final BenchmarkResult fork) {
        return reports.computeIfAbsent(fork, any -> {
            final ForkReport report = ForkReport.take(file());
            report.putAll(CoreToCoreLatency.noteAfterFork(report.notes()));
            report.putAll(times.note());
            link.ifPresent(used -> report.putAll(used.afterFork()));
            return new ReportedFork(report.notes(), report.findings());
        });
    }

    /** Returns the reports of the measured forks, in their order. */
    List<ReportedFork> of(final RunResult result) {
        return result.getBenchmarkResults().stream().map(this::collect).toList();
    }

    @Override
    public void close() throws IOException {
        System.clearProperty(HarnessProperty.NOTES.key());
        ForkHooksProfiler.install(null);
        ScratchDirectory.delete(directory);
    }
}
