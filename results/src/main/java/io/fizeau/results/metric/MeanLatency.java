package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import java.util.List;

/** The mean latency of a suite's messages, in nanoseconds: the response time of an open loop, otherwise the RTT. Immutable. */
record MeanLatency(boolean isOpenLoop) implements ForkMetric {
    @Override
    public double applyAsDouble(final ForkResult fork) {
        return ForkMetrics.mergedSecondary(fork, isOpenLoop ? "response" : "service");
    }

    @Override
    public Uncertainty uncertainty(final List<ForkResult> forks) {
        return isOpenLoop && StallRule.determinesMean(forks, this) ? Uncertainty.HOST_STALLS : Uncertainty.NONE;
    }

    @Override
    public boolean isCensored(final ForkResult fork) {
        return isOpenLoop && (OpenLoopMetrics.missingCount(fork) > 0 || Saturation.isLatencyUnbounded(fork));
    }
}
