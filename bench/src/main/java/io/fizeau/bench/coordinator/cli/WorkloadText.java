package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.workload.TraceFile;
import io.fizeau.bench.common.workload.TraceStatistics;
import io.fizeau.bench.coordinator.plan.PlannedWorkload;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.results.document.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The lines of a plan about its trace and its samples. Stateless. */
final class WorkloadText {
    private static final long SECOND_NS = 1_000_000_000;
    private static final long LONG_TRACE_NS = 600 * SECOND_NS;

    private WorkloadText() {}

    /** Returns the lines of the plan that describe the trace and the samples. */
    static List<String> describe(final PlannedWorkload workload, final boolean hasSpeed) {
        final List<String> lines = new ArrayList<>();
        workload.trace().ifPresent(file -> {
            final double ratePerSecond = file.statistics().ratePerSecond();
            lines.add("Trace " + file.id() + ": " + file.statistics().rowCount() + " rows in "
                    + NumberFormats.duration(file.statistics().durationNs()) + " ("
                    + NumberFormats.count(ratePerSecond) + " msg/s), max gap "
                    + NumberFormats.duration((double) file.statistics().maxGapNs()) + ", max message "
                    + file.statistics().bounds().maxBytes() + " B");
            lines.addAll(timestampNotes(file, hasSpeed));
            if (file.paddedRowCount() > 0) {
                lines.add("Note: sizes below the header's " + BenchmarkFrame.HEADER_BYTES + " B are padded in "
                        + NumberFormats.pluralize(file.paddedRowCount(), "row"));
            }
        });
        workload.samples()
                .ifPresent(samples -> lines.add("Samples " + samples.id() + ": " + samples.lengthBytes() + " B"));
        return lines;
    }

    /** Returns the lines of the plan that question the resolution or the unit of a trace's times. */
    private static List<String> timestampNotes(final TraceFile file, final boolean hasSpeed) {
        final TraceStatistics statistics = file.statistics();
        final List<String> notes = new ArrayList<>();
        if (statistics.isCoarse()) {
            notes.add("Warning: the timestamps have a resolution of "
                    + NumberFormats.duration((double) statistics.resolutionNs()) + ", so "
                    + NumberFormats.percent(statistics.simultaneousFraction())
                    + " of the rows are sent in bursts; --spread distributes them");
        }
        if (!hasSpeed
                && !file.hasTimeUnit()
                && file.fileStatistics().durationNs() >= LONG_TRACE_NS
                && (file.fileStatistics().resolutionNs() % SECOND_NS == 0 || statistics.ratePerSecond() < 1)) {
            notes.add("Note: times are read as seconds; if they are milliseconds, name their column time_ms");
        }
        return notes;
    }

    /** Returns a line of the plan if the forks replay only an excerpt of the trace. */
    static List<String> coverageNotes(final SuitePlan plan) {
        return plan.workload().trace().filter(TraceFile::isExcerpt).stream()
                .map(trace ->
                        "Note: a fork replays the first " + trace.statistics().rowCount() + " of "
                                + trace.fileStatistics().rowCount() + " rows; to replay all, add '-- -r "
                                + wholeReplaySeconds(plan, trace) + "s' or raise --speed")
                .toList();
    }

    /** Returns the time in which the slowest row would replay the whole file. */
    private static long wholeReplaySeconds(final SuitePlan plan, final TraceFile trace) {
        final double minRate = plan.rows().stream()
                .mapToDouble(row ->
                        Arrivals.parseRate(Objects.requireNonNull(row.params().get("rate"))))
                .min()
                .orElseThrow();
        final TraceStatistics file = trace.fileStatistics();
        // A speed cuts the trace at a time, and at that speed the whole file has another mean rate than its excerpt.
        final double fileRate = trace.statistics().endNs() > 0
                ? minRate * file.ratePerSecond() / trace.statistics().ratePerSecond()
                : minRate;
        return (long) Math.ceil((float) (file.rowCount() / fileRate));
    }
}
