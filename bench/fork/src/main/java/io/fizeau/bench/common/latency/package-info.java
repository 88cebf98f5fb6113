/** Latency recording and lossless merging: histograms, and the episode counts that support a percentile. */
@NullMarked
package io.fizeau.bench.common.latency;

import org.jspecify.annotations.NullMarked;
