package io.fizeau.results.validity;

import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RecordedStalls;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.Saturation;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.stream.Stream;

/** Checks the achieved rate, the schedule lag and the message counters of an open loop. */
final class OpenLoopRules {
    /** Allows for the last rows, which a fork as long as the trace may miss. */
    private static final double MIN_REPLAY_FRACTION = 0.99;

    /** The part of a response time from which the schedule lag explains it. */
    private static final double DOMINANT_LAG_FRACTION = 0.6;

    private OpenLoopRules() {}

    static Stream<Finding> findings(final Run run, final Row row) {
        return OpenLoopMetrics.isOpenLoop(row)
                ? Stream.of(
                                saturation(row),
                                scheduleLag(row),
                                replayCoverage(run, row),
                                traceResolution(row),
                                counters(run, row))
                        .flatMap(findings -> findings)
                : Stream.empty();
    }

    private static Stream<Finding> saturation(final Row row) {
        final long count = row.forks().stream()
                .filter(fork -> Saturation.isSaturated(fork) && !Saturation.isHeldBack(fork))
                .count();
        final int forkCount = row.forks().size();
        return count == 0
                ? Stream.empty()
                : Stream.of(Finding.of(
                        FindingKind.SATURATED,
                        count > Finding.MAX_AFFECTED_FRACTION * forkCount,
                        "saturated",
                        "saturated: the responses did not keep up with the offered rate in {affected} of"
                                + " {forks:fork}, so the latencies are lower bounds"
                                + (row.key().number("rate") > 0 ? "; 'fizeau sweep' finds the limit" : ""),
                        count,
                        forkCount));
    }

    /** Warns if the schedule lag explains the row's p99. Recorded stalls and pauses cause lag, and are reported instead. */
    private static Stream<Finding> scheduleLag(final Row row) {
        if (RecordedStalls.isRecorded(row)) {
            return Stream.empty();
        }
        final double lagNs = RowMetrics.value(row, Metrics.percentile(Metrics.SCHEDULE_LAG.id()))
                .value();
        final double responseNs = RowMetrics.value(row, Metrics.P99).value();
        return lagNs > Math.max(OpenLoopMetrics.NEGLIGIBLE_SCHEDULE_LAG_NS, DOMINANT_LAG_FRACTION * responseNs)
                        && Diagnosis.of(row, Metrics.P99)
                                .filter(diagnosis -> diagnosis.bottleneck().isJvmPause()
                                        || diagnosis.bottleneck() == Bottleneck.CPU_QUOTA)
                                .isEmpty()
                ? Stream.of(Finding.warning(
                        FindingKind.GENERATOR_LAG,
                        "schedule lag of the load generator: {lagNs:ns} at p99, of a response time of"
                                + " {responseNs:ns}; the system under test did not cause it, so lower the rate or free a CPU",
                        lagNs,
                        responseNs))
                : Stream.empty();
    }

    private static Stream<Finding> counters(final Run run, final Row row) {
        final List<String> guarantees =
                run.transport(row.key()).map(ManifestTransport::guarantees).orElse(List.of());
        final boolean isReliable = guarantees.contains("reliable");
        final boolean isHeldBack = row.successfulForks().stream()
                .filter(fork -> OpenLoopMetrics.count(fork, "lost") > 0)
                .allMatch(Saturation::isHeldBack);
        return Stream.of(
                        // Over an impaired link, loss recovery can take longer than the deadline.
                        counter(
                                        row,
                                        "lost",
                                        "deadline missed",
                                        "{messages:message} without a response before the deadline",
                                        isReliable && !LinkRules.isImpaired(row))
                                .filter(finding -> !isHeldBack),
                        counter(row, "corrupt", "messages corrupt", "{messages:message} corrupt", true),
                        counter(row, "duplicated", "messages duplicated", "{messages:message} duplicated", isReliable),
                        counter(
                                        row,
                                        "reordered",
                                        "messages reordered",
                                        "{messages:message} out of order",
                                        guarantees.contains("ordered"))
                                // Independent calls, streams and connections overtake each other by design.
                                .filter(finding -> !isReliable || guarantees.contains("ordered")))
                .flatMap(findings -> findings);
    }

    private static Stream<Finding> counter(
            final Row row,
            final String counter,
            final String label,
            final String template,
            final boolean violatesGuarantee) {
        final long count = Math.round(row.successfulForks().stream()
                .mapToDouble(fork -> OpenLoopMetrics.count(fork, counter))
                .sum());
        return count == 0
                ? Stream.empty()
                : Stream.of(Finding.of(FindingKind.DELIVERY_FAULT, violatesGuarantee, label, template, count));
    }

    private static Stream<Finding> replayCoverage(final Run run, final Row row) {
        final double fraction = RowMetrics.value(row, Metrics.REPLAY_FRACTION).value();
        return fraction < MIN_REPLAY_FRACTION
                ? Stream.of(Finding.warning(
                        FindingKind.TRACE_PARTLY_REPLAYED,
                        "only the first {fraction:%} of the trace's rows were replayed: "
                                + Advice.WHOLE_TRACE.text(run),
                        fraction))
                : Stream.empty();
    }

    private static Stream<Finding> traceResolution(final Row row) {
        final double resolutionNs =
                RowMetrics.value(row, Metrics.REPLAY_RESOLUTION).value();
        return resolutionNs > 0
                ? Stream.of(Finding.warning(
                        FindingKind.COARSE_TIMESTAMPS,
                        "the trace's timestamps have a resolution of {resolutionNs:ns}, so its rows were sent in"
                                + " bursts: --spread distributes them",
                        resolutionNs))
                : Stream.empty();
    }
}
