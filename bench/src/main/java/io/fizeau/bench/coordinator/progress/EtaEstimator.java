package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.engine.Schedule;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * An estimator of the remaining run time. It starts with the planned fork duration, and adapts to the measured fork
 * durations. Not thread-safe.
 */
final class EtaEstimator {
    private final LongSupplier clockNs;
    private int totalForks;
    private final long plannedForkNs;
    private int finishedForks;
    private long elapsedNs;
    private long forkStartNs;
    private boolean isForkRunning;
    private int runningForks;

    EtaEstimator(final Schedule schedule, final LongSupplier clockNs) {
        this.clockNs = clockNs;
        this.totalForks = schedule.forkCount();
        this.plannedForkNs = schedule.forkTime().toNanos();
    }

    void onForkStart() {
        onGroupStart(1);
    }

    void onGroupStart(final int forkCount) {
        runningForks = forkCount;
        forkStartNs = clockNs.getAsLong();
        isForkRunning = true;
    }

    void onForkEnd() {
        // The duration of a whole slice group is added when its first fork ends.
        elapsedNs += isForkRunning ? clockNs.getAsLong() - forkStartNs : 0;
        finishedForks++;
        isForkRunning = false;
    }

    void updateTotalForks(final int newTotalForks) {
        totalForks = newTotalForks;
    }

    long elapsedNs() {
        return elapsedNs;
    }

    int finishedForks() {
        return finishedForks;
    }

    int totalForks() {
        return totalForks;
    }

    Duration remaining() {
        // The planned duration counts as one extra sample, so that an atypical first fork does not dominate.
        final long meanForkNs = (elapsedNs + plannedForkNs) / (finishedForks + 1);
        final long runningNs =
                isForkRunning ? Math.min(meanForkNs * runningForks, clockNs.getAsLong() - forkStartNs) : 0;
        return Duration.ofNanos(Math.max(0, meanForkNs * (totalForks - finishedForks) - runningNs));
    }
}
