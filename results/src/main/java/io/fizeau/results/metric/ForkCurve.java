package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import java.util.List;

/**
 * The distribution of one latency in one fork.
 *
 * @param latency {@code response}, {@code service}, {@code scheduleLag}, {@code send}, {@code flight},
 *     {@code affected.traced} or {@code affected.estimated}; {@link PercentileCurves#SAMPLED} if only JMH's samples exist.
 * @param count the number of samples.
 * @param points {@link PercentileCurves#PERCENTILES} in ascending order, followed by the max.
 */
public record ForkCurve(ForkResult fork, String latency, long count, List<CurvePoint> points) {}
