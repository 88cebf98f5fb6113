package io.fizeau.results.validity;

import io.fizeau.results.metric.Saturation;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks whether the subscribers of a fan-out kept up, and whether a slow subscriber could affect the others. */
final class FanOutRules {
    private FanOutRules() {}

    static Stream<Finding> findings(final Run run, final Row row) {
        final int forkCount = row.successfulForks().size();
        final long heldBackCount = count(row, Saturation::isHeldBack);
        final long overloadedCount = count(row, Saturation::isSaturated) - heldBackCount;
        final long hiddenCount = count(row, Saturation::isSlowSubscriberHidden);
        final Stream.Builder<Finding> findings = Stream.builder();
        if (overloadedCount > 0) {
            // Over an impaired link, a backlog is part of the result.
            final boolean isInvalid =
                    overloadedCount > Finding.MAX_AFFECTED_FRACTION * forkCount && !LinkRules.isImpaired(row);
            findings.add(Finding.of(FindingKind.SATURATED, isInvalid, overloadedCount, forkCount));
        }
        if (heldBackCount > 0) {
            findings.add(Finding.warning(FindingKind.HELD_BACK, heldBackCount, forkCount));
        }
        if (hiddenCount > 0) {
            findings.add(Finding.warning(FindingKind.SLOW_SUBSCRIBER_HIDDEN, hiddenCount, forkCount));
        }
        return findings.build();
    }

    private static long count(final Row row, final Predicate<ForkResult> isAffected) {
        return row.successfulForks().stream().filter(isAffected).count();
    }
}
