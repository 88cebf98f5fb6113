package io.fizeau.results.validity;

import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Checks relations that hold for every correct result. A violation invalidates the row, whose values stay unchanged. */
final class Invariants {
    /** Covers the precision of histograms. */
    private static final double HISTOGRAM_TOLERANCE = 1.002;

    /** Covers the initial burst that a token bucket allows. */
    private static final double BURST_TOLERANCE = 1.05;

    private static final String MAX = ":max";
    private static final String PERCENTILES_OUT_OF_ORDER = "percentiles out of order";

    private Invariants() {}

    /** Returns the first violation of each invariant. Absent metrics violate nothing. */
    static Stream<Finding> findings(final Run run, final Row row) {
        final List<ForkResult> forks = row.successfulForks();
        return Stream.of(
                        Stream.concat(forks.stream().flatMap(Invariants::percentiles), displayedPercentiles(row)),
                        forks.stream().flatMap(fork -> Stream.concat(durations(fork), counters(fork))),
                        forks.stream().flatMap(fork -> linkRate(run, row, fork)))
                .flatMap(violations -> violations.findFirst().stream());
    }

    /**
     * Returns whether the score counts delivered messages. The score of an open loop also includes buffered and lost
     * messages.
     */
    static boolean isThroughputRow(final Row row) {
        return row.suite()
                .filter(suite -> suite.primaryMetrics().contains(Metrics.THROUGHPUT))
                .isPresent();
    }

    private static Stream<Finding> percentiles(final ForkResult fork) {
        return fork.result().stream()
                .flatMap(result -> result.secondary().keySet().stream())
                .filter(label -> label.endsWith(MAX))
                .sorted()
                .map(label -> label.substring(0, label.length() - MAX.length()))
                .flatMap(latency -> checkAscending(
                        PERCENTILES_OUT_OF_ORDER,
                        fork,
                        HISTOGRAM_TOLERANCE,
                        Metrics.PERCENTILES.stream()
                                .map(percentileName -> latency + ':' + percentileName)
                                .toList()));
    }

    /**
     * Checks the displayed percentiles, which can combine values from the JMH file and the
     * histogram logs.
     */
    private static Stream<Finding> displayedPercentiles(final Row row) {
        return checkAscending(
                PERCENTILES_OUT_OF_ORDER,
                percentileName -> RowMetrics.value(row, Metrics.percentile(percentileName))
                        .forks()
                        .median(),
                HISTOGRAM_TOLERANCE,
                List.of("p50", "p99", "max"));
    }

    private static Stream<Finding> durations(final ForkResult fork) {
        final List<List<String>> chains = new ArrayList<>();
        // Missing messages have no service time, so they shift the ranks of the response times.
        for (final String percentileName :
                OpenLoopMetrics.missingCount(fork) == 0 ? Metrics.PERCENTILES : List.of("max")) {
            chains.add(List.of("flight:" + percentileName, "service:" + percentileName, "response:" + percentileName));
        }
        return chains.stream()
                .flatMap(chain -> checkAscending("inconsistent metrics", fork, HISTOGRAM_TOLERANCE, chain));
    }

    private static Stream<Finding> counters(final ForkResult fork) {
        final double scheduled = OpenLoopMetrics.count(fork, "scheduled");
        final double accepted = OpenLoopMetrics.count(fork, "accepted");
        final double outcomes = Stream.of("onTime", "late", "lost")
                .mapToDouble(outcome -> OpenLoopMetrics.count(fork, outcome))
                .sum();
        if (accepted <= scheduled && outcomes <= accepted) {
            return Stream.empty();
        }
        return Stream.of(Finding.invalid(
                FindingKind.INVARIANT_VIOLATED,
                "counters inconsistent",
                "message counters inconsistent: {scheduled} scheduled, {accepted} accepted, {outcomes}"
                        + " on time, late or lost",
                Math.round(scheduled),
                Math.round(accepted),
                Math.round(outcomes)));
    }

    /** Checks goodput, because {@code wire:bytes} also counts the reverse direction and the packets that are dropped. */
    private static Stream<Finding> linkRate(final Run run, final Row row, final ForkResult fork) {
        final double linkMbit = new LinkParameter(fork.note(Notes.IMPAIRMENT)).bitsPerSecond() / 1e6;
        if (Double.isNaN(linkMbit)) {
            return Stream.empty();
        }
        final double goodputMbit = isThroughputOverLink(run, row, fork)
                ? ForkMetrics.throughputPerSecond(fork) * row.key().number("messageBytes") * Byte.SIZE / 1e6
                : ForkMetrics.goodputMbit(fork);
        return goodputMbit > BURST_TOLERANCE * linkMbit
                ? Stream.of(Finding.invalid(
                        FindingKind.INVARIANT_VIOLATED,
                        "link rate exceeded",
                        "link rate exceeded: goodput {goodputMbit:#} > {linkMbit:#} Mbit/s",
                        goodputMbit,
                        linkMbit))
                : Stream.empty();
    }

    private static boolean isThroughputOverLink(final Run run, final Row row, final ForkResult fork) {
        // A layer may compress the user's samples, which then arrive faster than the link's rate.
        final boolean isCompressible = row.key().params().containsKey(WorkloadLabel.PAYLOAD)
                && run.transport(row.key())
                        .filter(transport -> !transport.baseSpec().isEmpty())
                        .isPresent();
        return isThroughputRow(row)
                && !isCompressible
                && fork.note(Notes.SERVER).equals("process")
                && run.transport(row.key())
                        .filter(transport -> transport.guarantees().contains("cross-host"))
                        .isPresent();
    }

    /** Checks that each fork belongs to a different planned round. */
    static Stream<Finding> rounds(final Run run, final Row row) {
        final int plannedRounds = run.manifest().rounds().planned();
        if (!run.hasManifest() || plannedRounds == 0 || run.manifest().sweep().isPresent()) {
            return Stream.empty();
        }
        final List<ForkResult> forks = row.successfulForks();
        final long rounds = forks.stream()
                .mapToInt(fork -> fork.entry().round())
                .filter(round -> round < plannedRounds)
                .distinct()
                .count();
        return rounds == forks.size()
                ? Stream.empty()
                : Stream.of(Finding.invalid(
                        FindingKind.INVARIANT_VIOLATED,
                        "forks do not match rounds",
                        "forks do not match rounds: {forks:fork} in {rounds:round}",
                        forks.size(),
                        rounds));
    }

    private static Stream<Finding> checkAscending(
            final String violation, final ForkResult fork, final double tolerance, final List<String> labels) {
        return checkAscending(violation, label -> ForkMetrics.mergedSecondary(fork, label), tolerance, labels);
    }

    private static Stream<Finding> checkAscending(
            final String violation,
            final ToDoubleFunction<String> durationNs,
            final double tolerance,
            final List<String> metrics) {
        String previousMetric = "";
        double previousNs = Double.NaN;
        for (final String metric : metrics) {
            final double valueNs = durationNs.applyAsDouble(metric);
            if (previousNs > tolerance * valueNs) {
                return Stream.of(Finding.invalid(
                        FindingKind.INVARIANT_VIOLATED,
                        violation,
                        violation + ": {metric} {valueNs:ns} > {limit} {limitNs:ns}",
                        previousMetric,
                        previousNs,
                        metric,
                        valueNs));
            }
            if (!Double.isNaN(valueNs)) {
                previousMetric = metric;
                previousNs = valueNs;
            }
        }
        return Stream.empty();
    }
}
