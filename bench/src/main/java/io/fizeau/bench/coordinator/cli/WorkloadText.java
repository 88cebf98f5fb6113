package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.workload.TraceStatistics;
import io.fizeau.bench.coordinator.plan.PlannedSizes;
import io.fizeau.bench.coordinator.plan.PlannedWorkload;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.results.document.NumberFormats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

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
            lines.addAll(timestampNotes(file.statistics(), hasSpeed));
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
    private static List<String> timestampNotes(final TraceStatistics statistics, final boolean hasSpeed) {
        final List<String> notes = new ArrayList<>();
        if (statistics.isCoarse()) {
            notes.add("Warning: the timestamps have a resolution of "
                    + NumberFormats.duration((double) statistics.resolutionNs()) + ", so "
                    + NumberFormats.percent(statistics.simultaneousFraction())
                    + " of the rows are sent in bursts; --spread distributes them");
        }
        if (!hasSpeed
                && statistics.durationNs() >= LONG_TRACE_NS
                && (statistics.resolutionNs() % SECOND_NS == 0 || statistics.ratePerSecond() < 1)) {
            notes.add("Note: times are read as seconds; if they are milliseconds, add --speed 1000");
        }
        return notes;
    }

    /** Returns a line of the plan for each rate at which a fork covers only part of the trace. */
    static List<String> coverageNotes(final SuitePlan plan) {
        final Set<String> notes = new LinkedHashSet<>();
        for (final PlannedSizes traceSizes : plan.workload().sizes()) {
            for (final PlannedRow row : plan.rows()) {
                final Duration time = traceSizes.replayTime(
                        Objects.requireNonNull(row.params().get("rate")));
                final long iterationNs = plan.timing(row).measurementTime().toNanos();
                if (time.toNanos() > iterationNs) {
                    notes.add("Note: a fork replays the first " + NumberFormats.duration((double) iterationNs) + " of "
                            + NumberFormats.duration((double) time.toNanos()) + "; to replay all, add '-- -r "
                            + time.plusMillis(999).toSeconds() + "s' or raise --speed");
                }
            }
        }
        return List.copyOf(notes);
    }
}
