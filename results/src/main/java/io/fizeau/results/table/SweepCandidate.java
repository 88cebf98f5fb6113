package io.fizeau.results.table;

import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SweepResult;
import io.fizeau.results.slo.SloCheck;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.slo.SloVerdict;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.Optional;

/**
 * One curve of a sweep, at a rate that the user requires. Immutable.
 *
 * @param name tells it from the other candidates.
 * @param row its forks at that rate; empty if there are none yet.
 * @param check whether they meet the limits and the required guarantees.
 * @param bottleneck what keeps it from a higher rate than its highest.
 */
record SweepCandidate(
        SweepCurve curve,
        String name,
        double ratePerSecond,
        Optional<Row> row,
        SloCheck check,
        Optional<Bottleneck> bottleneck) {

    static SweepCandidate of(
            final Run run,
            final SweepResult sweep,
            final SweepCurve curve,
            final String name,
            final double ratePerSecond) {
        final Optional<Row> row = SweepTable.steps(run, curve.key())
                .filter(step -> step.key().number(SweepCurve.RATE) == ratePerSecond)
                .findFirst();
        final SloCheck check = row.filter(_ -> curve.hasConfirmationAt(ratePerSecond))
                .map(step -> SloCheck.of(run, step, SloLimit.parse(sweep.slo()), sweep.needs()))
                .orElseGet(SloCheck::incomplete);
        return new SweepCandidate(curve, name, ratePerSecond, row, check, curve.bottleneck(run));
    }

    boolean meets() {
        return check.verdict() == SloVerdict.MEETS;
    }

    /** The search can end below a rate that meets the requirements, because it gives up a rate after one bad step. */
    double maxPerSecond() {
        return Math.max(curve.maxSustainedPerSecond(), meets() ? ratePerSecond : 0);
    }

    boolean isLowerBound() {
        return !curve.isLimitFound() || isLimitedByHarness() || maxPerSecond() > curve.maxSustainedPerSecond();
    }

    /** Returns the lowest rate that it is known to miss. A miss below a rate that has passed may be chance. */
    double failedPerSecond() {
        final double passed = curve.points().stream()
                .filter(point -> point.outcome() == RateOutcome.PASS)
                .mapToDouble(SweepPoint::ratePerSecond)
                .reduce(maxPerSecond(), Math::max);
        return curve.points().stream()
                .filter(point -> point.outcome() == RateOutcome.FAIL && !isLimitedByHarness())
                .mapToDouble(SweepPoint::ratePerSecond)
                .filter(rate -> rate > passed)
                .min()
                .orElse(Double.POSITIVE_INFINITY);
    }

    private boolean isLimitedByHarness() {
        return bottleneck.equals(Optional.of(Bottleneck.HARNESS));
    }

    /** Returns its highest rate divided by the required one; NaN without a highest rate. */
    double headroom() {
        return maxPerSecond() > 0 ? maxPerSecond() / ratePerSecond : Double.NaN;
    }

    String maxRateText() {
        return maxPerSecond() > 0 ? boundText() + NumberFormats.rate(maxPerSecond()) + "/s" : "none";
    }

    /** Rounds down, so that 0.97 does not read as enough. */
    String headroomText() {
        return maxPerSecond() > 0
                ? boundText()
                        + NumberFormats.plain(
                                headroom() < 10 ? Math.floor(10 * headroom() + 1e-9) / 10 : Math.floor(headroom()))
                        + 'x'
                : NumberFormats.NONE;
    }

    private String boundText() {
        return isLowerBound() ? ">=" : "";
    }

    MetricValue value(final Metric metric) {
        return row.map(step -> RowMetrics.value(step, metric)).orElseGet(() -> MetricValue.of(metric));
    }

    /** Returns the CPUs that the server uses: Fizeau's own, or else a managed process. */
    MetricValue serverCpus() {
        return cpus(value(Metrics.SERVER_CPU).isPresent() ? Metrics.SERVER_CPU : Metrics.PROCESS_CPU);
    }

    MetricValue cpus(final Metric cpuTime) {
        return row.map(step -> CpuColumn.share(step, cpuTime)).orElseGet(() -> MetricValue.of(cpuTime));
    }
}
