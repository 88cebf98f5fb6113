package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.results.document.NumberFormats;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The remaining time of a whole command. A fork is expected to take as long as the last one of its row. Until a row has run,
 * its planned time is scaled by the ratio of measured to planned time of the other rows. Not thread-safe.
 */
public final class EtaEstimator {

    private final UnaryOperator<Duration> timeLimit;
    private final ExtraWork extra;
    private final LongSupplier clockNs;
    private final Map<PlannedRow, Duration> measuredTimes = new HashMap<>();
    private final Map<PlannedRow, Integer> remainingForks = new HashMap<>();
    private final Map<PlannedRow, Integer> remainingControls = new HashMap<>();
    private final Map<PlannedRow, Integer> remainingProfiles = new HashMap<>();

    // Set by forIntervention.
    private Duration laterInterventions = Duration.ZERO;
    private Duration optionalInterventions = Duration.ZERO;

    // Written by the events.
    private Schedule schedule;
    private Duration nextScheduleTime = Duration.ZERO;
    private Duration checkTime;
    private double hostFactor = 1;
    private List<PlannedRow> runningRows = List.of();
    private long startNs;
    private Duration elapsed = Duration.ZERO;
    private Duration firstRoundsTime = Duration.ZERO;
    private int finishedRounds;
    private int rounds;

    /**
     * Creates the estimate of a run that has not started.
     *
     * @param timeLimit maps the time of the scheduled rounds to the time up to which the run adds rounds, or to zero.
     * @param clockNs a monotonic clock in nanoseconds.
     */
    public EtaEstimator(
            final Schedule schedule,
            final UnaryOperator<Duration> timeLimit,
            final ExtraWork extra,
            final LongSupplier clockNs) {
        this.schedule = schedule;
        this.timeLimit = timeLimit;
        this.extra = extra;
        this.clockNs = clockNs;
        this.checkTime = extra.checkTime();
        begin();
    }

    /** Adds the time of a schedule that will follow. */
    public void expect(final Schedule next) {
        nextScheduleTime = next.estimatedDuration();
    }

    /** Starts the estimate of the schedule that follows the finished one. */
    void continueWith(final Schedule next) {
        schedule = next;
        nextScheduleTime = Duration.ZERO;
        finishedRounds = 0;
        begin();
    }

    private void begin() {
        rounds = schedule.rounds();
        for (final PlannedRow row : schedule.rows()) {
            remainingForks.put(row, schedule.forkCount(row));
            remainingProfiles.put(row, extra.profiledForks());
        }
        schedule.controlledRows().forEach(row -> remainingControls.put(row, Schedule.CONTROL_FORKS));
    }

    /**
     * Returns the estimate during an intervention of this finished run, which includes the later interventions.
     *
     * @param queue the row of this intervention, and of each that may follow. Only the first intervention of a row is certain.
     */
    public EtaEstimator forIntervention(final Schedule intervention, final List<PlannedRow> queue) {
        final EtaEstimator eta = new EtaEstimator(intervention, any -> Duration.ZERO, ExtraWork.NONE, clockNs);
        intervention.rows().forEach(row -> eta.measuredTimes.put(row, forkTime(queue.get(0))));
        eta.laterInterventions = interventionTime(queue.stream().distinct().skip(1));
        eta.optionalInterventions = interventionTime(queue.stream().skip(1)).minus(eta.laterInterventions);
        return eta;
    }

    /** Returns the remaining time, as a range if the results decide about further rounds or interventions. */
    public String text() {
        final String min = NumberFormats.estimate(minRemaining());
        final String max = NumberFormats.estimate(maxRemaining());
        return min.equals(max) ? min : min + " to " + max;
    }

    /** Returns the time of the work that is planned now. */
    public Duration minRemaining() {
        return plannedRoundsTime().plus(otherTime());
    }

    /** Returns the time if the rounds go on until the time limit, and all interventions are needed. */
    Duration maxRemaining() {
        final Duration roundsTime =
                finishedRounds == rounds ? Duration.ZERO : Collections.max(List.of(plannedRoundsTime(), timeToLimit()));
        return roundsTime
                .plus(otherTime())
                .plus(optionalInterventions)
                .plus(interventionTime(schedule.rows().stream()).multipliedBy(extra.maxInterventions()));
    }

    /** Returns the prefix of a line of progress. */
    String status() {
        return "[" + (finishedRounds < rounds ? "round " + (finishedRounds + 1) + '/' + rounds + ", " : "") + text()
                + " left] ";
    }

    void onForksStart(final List<PlannedRow> rows) {
        onIdle();
        checkTime = Duration.ZERO;
        runningRows = List.copyOf(rows);
        startNs = clockNs.getAsLong();
    }

    void onForkEnd(final PlannedRow row, final Duration time) {
        // The clock would charge a shared fork to the first of its rows.
        if (runningRows.size() == 1) {
            addTime(time);
        }
        remainingForks.computeIfPresent(row, (any, count) -> Math.max(0, count - 1));
        remainingControls.remove(row);
    }

    /** Ends the time of the forks that started last. */
    void onIdle() {
        if (!runningRows.isEmpty()) {
            addTime(Duration.ofNanos(clockNs.getAsLong() - startNs));
        }
    }

    private void addTime(final Duration time) {
        elapsed = elapsed.plus(time);
        for (final PlannedRow row : runningRows) {
            measuredTimes.put(row, time.dividedBy(runningRows.size()));
            if (finishedRounds == rounds) {
                remainingProfiles.computeIfPresent(row, (any, count) -> Math.max(0, count - 1));
            }
            remainingControls.computeIfPresent(row, (any, count) -> Math.max(0, count - 1));
        }
        runningRows = List.of();
        hostFactor = (double) sum(measuredTimes.values().stream()).toMillis()
                / Math.max(
                        1,
                        sum(measuredTimes.keySet().stream().map(schedule::forkTime))
                                .toMillis());
    }

    void onRoundEnd(final int newRounds, final Map<PlannedRow, Integer> forks) {
        finishedRounds++;
        rounds = newRounds;
        remainingForks.clear();
        remainingForks.putAll(forks);
        if (finishedRounds == schedule.rounds()) {
            firstRoundsTime = elapsed;
        }
    }

    void onSuiteEnd() {
        finishedRounds = 0;
        rounds = schedule.rounds();
    }

    /** The scheduled rounds always run, and later ones only within the time limit. */
    private Duration plannedRoundsTime() {
        final Duration time = timeOf(remainingForks).plus(timeOf(remainingControls));
        return finishedRounds < schedule.rounds() ? time : Collections.min(List.of(time, timeToLimit()));
    }

    private Duration timeToLimit() {
        final Duration firstRounds =
                finishedRounds < schedule.rounds() ? elapsed.plus(plannedRoundsTime()) : firstRoundsTime;
        return Collections.max(
                List.of(Duration.ZERO, timeLimit.apply(firstRounds).minus(elapsed)));
    }

    private Duration otherTime() {
        return checkTime
                .plus(timeOf(remainingProfiles))
                .plus(laterInterventions)
                .plusMillis(Math.round(hostFactor * nextScheduleTime.toMillis()));
    }

    private Duration interventionTime(final Stream<PlannedRow> rows) {
        return sum(rows.map(this::forkTime)).multipliedBy(extra.interventionForks());
    }

    private Duration timeOf(final Map<PlannedRow, Integer> forks) {
        return sum(forks.entrySet().stream().map(row -> forkTime(row.getKey()).multipliedBy(row.getValue())));
    }

    /** Returns the expected time of a row's next fork. */
    Duration forkTime(final PlannedRow row) {
        return measuredTimes.getOrDefault(
                row,
                Duration.ofMillis(Math.round(hostFactor * schedule.forkTime(row).toMillis())));
    }

    private static Duration sum(final Stream<Duration> times) {
        return times.reduce(Duration.ZERO, Duration::plus);
    }
}
