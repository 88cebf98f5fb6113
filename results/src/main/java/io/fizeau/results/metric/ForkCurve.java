package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import java.util.List;

/**
 * The distribution of one latency in one fork.
 *
 * @param latencyName the name of the distribution: {@code response}, {@code service}, {@code scheduleLag}, {@code send}
 *     (send lag) or {@code flight} (flight time); {@link PercentileCurves#SAMPLED} if only JMH's samples exist.
 * @param count the number of samples.
 * @param points the {@link PercentileCurves#PERCENTILES} in ascending order, followed by the maximum.
 */
public record ForkCurve(ForkResult fork, String latencyName, long count, List<CurvePoint> points) {}
