/**
 * Statistics: ratio estimates with confidence intervals, multiple-testing correction, and power.
 *
 * <p><b>From p90 on, a percentile is that of all messages.</b> An average of the forks' percentiles hides a pause that
 * most forks miss, however many rounds run.
 *
 * <p>From p90 on, a row's percentile comes from the merged histograms of its forks. The p50 is the geometric mean over
 * the forks, because pairing them by round cancels the host's drift.
 *
 * <p>A merged p99 jumps when pauses affect about 1% of the messages, so its error is not normally distributed. But the
 * <i>fraction</i> of messages beyond a given latency is a plain mean over forks. The confidence interval therefore
 * inverts a t test of that fraction.
 *
 * <p>That test has no power near p50, where the fraction varies widely between a few forks. Markov's inequality
 * therefore gives a second lower bound, which assumes nothing about that variation. At the true p99, the forks'
 * fractions in percent have the mean 1, and so has their product. A product above 40 thus has a probability of at most
 * 2.5%, and excludes the latency. With four forks, 2.6% in each suffice. One fork without slower messages cancels this
 * bound.
 *
 * <p>A row's interval starts at the higher of the two bounds, which keeps its level in the simulations of {@code
 * MergedPercentileTest}. A ratio uses only the t tests. With the tighter bound, equal rows of four unequal forks
 * differed in 6.5% of the simulated runs.
 *
 * <p>Rejected: a jackknife. If two forks have a pause, omitting either changes little, so the interval is too narrow
 * and equal servers seem to differ.
 *
 * <p>The cost: the interval does not use the pairing, so it is wider on a drifting host. Rows that are compared by a
 * tail must run for the same rounds.
 */
@NullMarked
package io.fizeau.results.stats;

import org.jspecify.annotations.NullMarked;
