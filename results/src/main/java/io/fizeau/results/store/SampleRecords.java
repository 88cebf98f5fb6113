package io.fizeau.results.store;

import io.fizeau.results.metric.PercentileCurves;
import io.fizeau.results.run.CorruptLogException;
import io.fizeau.results.run.ForkData;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.JmhMetric;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.TimelineBin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** Converts the raw data of one row to records: its histograms, timelines and iterations. */
record SampleRecords(String runName, long rowIndex, Row row, RecordSink sink) {
    private static final long NS_PER_US = 1_000;

    /** Adds the buckets of the named latencies, merged over the forks. */
    void addHistograms(final Collection<String> latencyNames) {
        for (final String name : latencyNames) {
            PercentileCurves.histogramNs(row, name)
                    .forEach((valueNs, count) ->
                            sink.add(StoreTable.HISTOGRAMS, runName, rowIndex, name, valueNs, count));
        }
    }

    /** Adds the timeline of each fork, and returns a line for each that is unreadable. */
    List<String> addTimelines() {
        final List<String> problems = new ArrayList<>();
        for (final ForkResult fork : row.successfulForks()) {
            try {
                if (fork.latencies().hasTimeline()) {
                    addTimeline(fork.entry().index(), fork.latencies().timeline());
                }
            } catch (final CorruptLogException e) {
                problems.add("the timeline of fork " + fork.entry().index() + ": " + e.getMessage());
            }
        }
        return problems;
    }

    private void addTimeline(final long forkIndex, final List<TimelineBin> bins) {
        for (final TimelineBin bin : bins) {
            final boolean hasMessages = bin.count() > 0;
            final long startNs = (bin.startEpochUs() - bins.get(0).startEpochUs()) * NS_PER_US;
            sink.add(
                    StoreTable.TIMELINES,
                    runName,
                    rowIndex,
                    forkIndex,
                    startNs,
                    bin.widthUs() * NS_PER_US,
                    bin.count(),
                    hasMessages ? bin.meanNs() : null,
                    hasMessages ? bin.maxNs() : null);
            bin.disturbancesNs()
                    .forEach((kind, durationsNs) -> durationsNs.forEach(durationNs -> sink.add(
                            StoreTable.PAUSES, runName, rowIndex, forkIndex, startNs, kind.label(), durationNs)));
        }
    }

    /** Adds JMH's iterations. The secondary results of a suite are Fizeau's counters, which the table of forks has. */
    void addIterations() {
        for (final ForkResult fork : row.successfulForks()) {
            final JmhResult result = fork.result().orElseThrow();
            addIterations(fork, "score", result.primary());
            if (row.suite().isEmpty()) {
                new TreeMap<>(result.secondary()).forEach((label, metric) -> addIterations(fork, label, metric));
            }
        }
    }

    private void addIterations(final ForkResult fork, final String label, final JmhMetric metric) {
        if (fork.indexInResult() >= metric.forks().size()) {
            return;
        }
        final ForkData data = metric.forks().get(fork.indexInResult());
        for (int i = 0; i < data.iterations().size(); i++) {
            final double score = data.samples().isEmpty()
                    ? data.iterations().get(i)
                    : data.samples().get(i).mean();
            sink.add(
                    StoreTable.ITERATIONS,
                    runName,
                    rowIndex,
                    (long) fork.entry().index(),
                    (long) i,
                    RunRecords.textOrNull(label),
                    RunRecords.textOrNull(metric.unit()),
                    RunRecords.finiteOrNull(score));
        }
    }
}
