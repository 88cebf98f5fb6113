package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import java.util.List;

/** The mean latency of a suite's messages, in nanoseconds: the response time of an open loop, otherwise the RTT. Immutable. */
record MeanLatency(boolean isOpenLoop, boolean hasRandomLoss) implements ForkMetric {
    @Override
    public double applyAsDouble(final ForkResult fork) {
        return Responses.hasOnlyPlaceholders(fork)
                ? Double.NaN
                : ForkMetrics.mergedSecondary(fork, isOpenLoop ? "response" : "service");
    }

    @Override
    public Uncertainty uncertainty(final List<ForkResult> forks) {
        if (isOpenLoop && StallRule.determinesMean(forks, this)) {
            return Uncertainty.HOST_STALLS;
        }
        final long losslessCount = forks.stream()
                .filter(fork -> ForkMetrics.linkLoad(fork).get(LinkLoad.DROPS) == 0)
                .count();
        return hasRandomLoss && 2 * losslessCount > forks.size() ? Uncertainty.FEW_LOSSES : Uncertainty.NONE;
    }

    @Override
    public boolean isCensored(final ForkResult fork) {
        return isOpenLoop && (OpenLoopMetrics.missingCount(fork) > 0 || Saturation.isLatencyUnbounded(fork));
    }
}
