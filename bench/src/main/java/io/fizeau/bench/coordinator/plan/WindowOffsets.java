package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TAIL_DURATION;

import io.fizeau.bench.common.workload.ReplayTrace;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.TransportSuites;
import java.time.Duration;
import java.util.stream.IntStream;

/**
 * The times by which the forks of an open loop prolong their warm-up, so that their measured windows fall on different
 * ages of the process. Otherwise all could miss a pause that a timer triggers. Immutable.
 *
 * @param range the upper bound of the offsets.
 */
public record WindowOffsets(Duration range) {
    /** The time of a row must hold about this many pauses for a usable p99. Longer periods need no offsets. */
    private static final int MIN_PERIODS = 3;

    /** Returns the offsets of a row's forks, which are zero for a trace and in other suites than {@code openloop}. */
    public static WindowOffsets of(final PlannedRow row, final ForkTiming timing) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        if (!suite.equals(TransportSuites.OPEN_LOOP)
                || timing.warmUpCount() == 0
                || ReplayTrace.rowCountOf(row.params()).isPresent()) {
            return new WindowOffsets(Duration.ZERO);
        }
        final long windowMs = timing.measuredTime().toMillis();
        final long periodMs = Math.min(windowMs * row.rounds(), TAIL_DURATION.toMillis()) / MIN_PERIODS;
        // Short windows must cover that period together. Long ones move too, because of even longer periods.
        return new WindowOffsets(Duration.ofMillis(Math.max(periodMs - windowMs, windowMs / MIN_PERIODS)));
    }

    /**
     * Returns the offset in a zero-based round: 0, 1/2, 1/4, 3/4, 1/8 and so on of the range. This van der Corput sequence
     * is evenly spread whenever a run stops, whereas random offsets can coincide.
     */
    public Duration inRound(final int round) {
        return range.multipliedBy(Integer.toUnsignedLong(Integer.reverse(round)))
                .dividedBy(1L << Integer.SIZE);
    }

    Duration mean(final int rounds) {
        return IntStream.range(0, rounds)
                .mapToObj(this::inRound)
                .reduce(Duration.ZERO, Duration::plus)
                .dividedBy(rounds);
    }
}
