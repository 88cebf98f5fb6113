package io.fizeau.results.validity;

import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.ClusterMetrics;
import io.fizeau.results.suite.Metric;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the safety of a cluster, and whether a fault lasted long enough to show its failover. */
final class ClusterRules {
    /** The faults that no protocol can mask, so that the outage is expected to outlast them. */
    private static final Set<String> UNMASKABLE_FAULTS = Set.of("majority-killed", "disks-full");

    private ClusterRules() {}

    static Stream<Finding> findings(final Run run, final Row row) {
        return Stream.concat(violation(row), missingFailover(row));
    }

    /** Invalidates a row with a violation in any fork. Unlike other failures, a rare one is not the host's fault. */
    private static Stream<Finding> violation(final Row row) {
        return row.forks().stream()
                .map(fork -> fork.note(ForkEntry.VIOLATION_NOTE))
                .filter(violation -> !violation.isEmpty())
                .limit(1)
                .map(violation -> Finding.invalid(FindingKind.NOT_LINEARIZABLE, violation));
    }

    private static Stream<Finding> missingFailover(final Row row) {
        final long outlastedCount = total(row, ClusterMetrics.OUTLASTED_FAULTS);
        final long faultCount = total(row, ClusterMetrics.FAULTS);
        if (outlastedCount == 0) {
            return Stream.empty();
        }
        return Stream.of(
                UNMASKABLE_FAULTS.contains(row.key().param("fault"))
                        ? Finding.warning(FindingKind.OUTAGE_OUTLASTS_FAULT)
                        : Finding.of(
                                FindingKind.NO_FAILOVER,
                                outlastedCount > Finding.MAX_AFFECTED_FRACTION * faultCount,
                                outlastedCount,
                                faultCount));
    }

    private static long total(final Row row, final Metric metric) {
        return Math.round(row.successfulForks().stream()
                .mapToDouble(fork -> ForkMetrics.count(fork, metric.id()))
                .sum());
    }
}
