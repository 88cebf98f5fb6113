package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.common.pin.CoreToCoreLatency;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.coordinator.link.RunLink;
import io.fizeau.bench.protocol.ForkReport;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.PlannedTimes;
import io.fizeau.results.run.ReportedFork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;

/** The reports of the forks of the row that JMH runs. Only one may be open. Confined to the thread that runs JMH. */
final class RowReports implements AutoCloseable {
    /** JMH instantiates a profiler by name, and can pass it only text. */
    private static final AtomicReference<RowReports> CURRENT = new AtomicReference<>();

    private final Optional<RunLink> link;
    private final PlannedTimes times;
    private final Path directory;
    private final IdentityHashMap<BenchmarkResult, ReportedFork> reports = new IdentityHashMap<>();

    private RowReports(final Optional<RunLink> link, final PlannedTimes times) throws IOException {
        this.times = times;
        this.link = link;
        this.directory = ScratchDirectory.create("fizeau-notes");
    }

    /** Starts a row, with the link that it uses. */
    static RowReports open(final Optional<RunLink> link, final PlannedTimes times) throws IOException {
        final RowReports reports = new RowReports(link, times);
        CURRENT.set(reports);
        System.setProperty(BenchProperties.NOTES_PROPERTY, reports.file().toString()); // for -f 0
        return reports;
    }

    static RowReports current() {
        return Objects.requireNonNull(CURRENT.get(), "no row is running");
    }

    Optional<RunLink> link() {
        return link;
    }

    /** Returns the file to which a fork writes its report. */
    Path file() {
        return directory.resolve("notes.json");
    }

    /** Returns the report of a fork. The first call must precede the next fork. */
    ReportedFork collect(final BenchmarkResult fork) {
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
        System.clearProperty(BenchProperties.NOTES_PROPERTY);
        CURRENT.set(null);
        ScratchDirectory.delete(directory);
    }
}
