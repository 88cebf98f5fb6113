package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.coordinator.plan.RunPlan;
import java.time.Duration;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * An estimator of the remaining run time. It starts from the plan and adapts to the measured fork durations. Not
 * thread-safe.
 */
final class EtaEstimator {
    private final LongSupplier clockNs;
    private int forks;
    private final long plannedForkNs;
    private int finished;
    private long elapsedNs;
    private long forkStartNs;
    private boolean isForkRunning;
    private int runningForks;

    EtaEstimator(final RunPlan plan, final LongSupplier clockNs) {
        this.clockNs = clockNs;
        this.forks = plan.forkCount();
        this.plannedForkNs = plan.forkTime().toNanos();
    }

    void onForkStart() {
        onStart(1);
    }

    void onStart(final int forkCount) {
        runningForks = forkCount;
        forkStartNs = clockNs.getAsLong();
        isForkRunning = true;
    }

    void onForkEnd() {
        // The first result of a slice group carries the time of the whole group.
        elapsedNs += isForkRunning ? clockNs.getAsLong() - forkStartNs : 0;
        finished++;
        isForkRunning = false;
    }

    void replan(final int newForks) {
        forks = newForks;
    }

    long elapsedNs() {
        return elapsedNs;
    }

    int finished() {
        return finished;
    }

    int forks() {
        return forks;
    }

    Duration remaining() {
        // The planned duration counts as one extra sample, so that an atypical first fork does not dominate.
        final long forkNs = (elapsedNs + plannedForkNs) / (finished + 1);
        final long runningNs = isForkRunning ? Math.min(forkNs * runningForks, clockNs.getAsLong() - forkStartNs) : 0;
        return Duration.ofNanos(Math.max(0, forkNs * (forks - finished) - runningNs));
    }

    static String format(final Duration duration) {
        final long seconds = Math.max(0, Math.round(duration.toMillis() / 1e3));
        return seconds < 60
                ? seconds + " s"
                : seconds < 3_600
                        ? String.format(Locale.ROOT, "%d m %02d s", seconds / 60, seconds % 60)
                        : String.format(Locale.ROOT, "%d h %02d m", seconds / 3_600, seconds / 60 % 60);
    }
}
