package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.LinkLoad;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import java.util.List;

/**
 * The cells of {@link SuiteColumn#CPU} in one table. If a thread mostly spins idle, its CPU time per message is only the
 * interval between messages, so all rows of its table show the share of one CPU instead. Immutable.
 */
final class CpuColumn {
    /** The heading of a column that has a share. */
    static final String SHARE_HEADING = "CPU";

    /** The share of a CPU in empty polls from which a thread counts as spinning, even if it competes for its CPU. */
    private static final double MIN_IDLE_SHARE = 0.25;

    /** Client and server of a closed loop take turns. If both together are busy for less, they wait for something else. */
    private static final double MIN_BUSY_FRACTION = 0.25;

    private final RunEvaluation evaluation;
    private final boolean hasShares;

    CpuColumn(final RunEvaluation evaluation, final List<ScenarioMember> members) {
        this.evaluation = evaluation;
        this.hasShares = members.stream().anyMatch(member -> spinsIdle(member.row()));
    }

    String heading() {
        return hasShares ? SHARE_HEADING : SuiteColumn.CPU.heading();
    }

    /** Returns the sum of client and server. A server that is not Fizeau's has no value. */
    String total(final ScenarioMember member) {
        final MetricValue client = value(member, Metrics.CLIENT_CPU);
        final MetricValue server = value(member, Metrics.SERVER_CPU);
        if (client.isPresent() && server.isPresent()) {
            return value(member, Metrics.CPU).text();
        }
        if (client.isPresent() || server.isPresent()) {
            return client.isPresent() ? "client " + client.text() : "server " + server.text();
        }
        return NumberFormats.NONE;
    }

    /** Returns the values as client/server. */
    String bySide(final ScenarioMember member) {
        final MetricValue client = value(member, Metrics.CLIENT_CPU);
        final MetricValue server = value(member, Metrics.SERVER_CPU);
        return client.isPresent() || server.isPresent() ? client.text() + '/' + server.text() : NumberFormats.NONE;
    }

    private MetricValue value(final ScenarioMember member, final Metric cpuTime) {
        return hasShares ? share(member.row(), cpuTime) : evaluation.value(member, cpuTime);
    }

    private static boolean spinsIdle(final Row row) {
        final double clientBusy =
                RowMetrics.value(row, Counter.CLIENT_BUSY.metric()).value();
        final double serverBusy =
                RowMetrics.value(row, Counter.SERVER_BUSY.metric()).value();
        final boolean isPaced = OpenLoopMetrics.isOpenLoop(row)
                || row.successfulForks().stream().map(ForkMetrics::linkLoad).anyMatch(LinkLoad::isPresent)
                || clientBusy + serverBusy < MIN_BUSY_FRACTION;
        return isPaced
                && (isMostlyIdle(share(row, Metrics.CLIENT_CPU).value(), clientBusy)
                        || isMostlyIdle(share(row, Metrics.SERVER_CPU).value(), serverBusy));
    }

    private static boolean isMostlyIdle(final double cpuShare, final double busyFraction) {
        return cpuShare - busyFraction > Math.max(busyFraction, MIN_IDLE_SHARE);
    }

    /** Returns a CPU time per message as the CPUs that it keeps busy. */
    static MetricValue share(final Row row, final Metric cpuTime) {
        final RowMetric cpuNs = RowMetrics.read(row, cpuTime);
        final RowMetric intervalNs = RowMetrics.read(row, Counter.MESSAGE_INTERVAL.metric());
        return MetricValue.of(
                Metrics.fraction(cpuTime.id()),
                row.successfulForks().stream()
                        .mapToDouble(fork -> cpuNs.valueIn(fork) / intervalNs.valueIn(fork))
                        .toArray());
    }
}
