package io.fizeau.bench.fork.load;

import io.fizeau.results.run.OfferedRate;
import java.util.List;

/** An arrival process whose rate follows steps. It moves each time of the process at the mean rate to where the steps offer as many messages. Not thread-safe. */
final class StepSchedule implements SendSchedule {
    private final SendSchedule atMeanRate;
    private final OfferedRate.Step[] steps;
    private final double meanPerSecond;
    private boolean isFlat; // written by setFlat

    // The current step, and its start in both times.
    private int index;
    private long startNs;
    private double startAtMeanRateNs;

    StepSchedule(final SendSchedule atMeanRate, final OfferedRate rate) {
        final List<Integer> order = rate.measuredOrder();
        this.atMeanRate = atMeanRate;
        this.steps = order.stream().map(rate.steps()::get).toArray(OfferedRate.Step[]::new);
        this.meanPerSecond = rate.meanPerSecond();
    }

    /** Sets whether later phases have the mean rate, as a warm-up has. They run the same code. */
    void setFlat(final boolean hasMeanRate) {
        isFlat = hasMeanRate;
    }

    @Override
    public void restart(final int phase) {
        atMeanRate.restart(phase);
        index = 0;
        startNs = 0;
        startAtMeanRateNs = 0;
    }

    @Override
    public long nextOffsetNs() {
        final long offsetNs = atMeanRate.nextOffsetNs();
        while (offsetNs >= startAtMeanRateNs + speed() * steps[index].durationNs()) {
            startAtMeanRateNs += speed() * steps[index].durationNs();
            startNs += steps[index].durationNs();
            index = (index + 1) % steps.length;
        }
        return startNs + (long) ((offsetNs - startAtMeanRateNs) / speed());
    }

    private double speed() {
        return isFlat ? 1 : steps[index].ratePerSecond() / meanPerSecond;
    }
}
