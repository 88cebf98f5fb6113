package io.fizeau.bench.jmh;

import io.fizeau.bench.common.noise.NoiseReport;
import io.fizeau.bench.server.BenchmarkServer;

/**
 * The noise of one iteration.
 *
 * @param localNoise the noise of the fork and its host.
 * @param serverNoise the server's noise, as returned by {@link BenchmarkServer#stopNoiseMeasurement()}.
 */
record IterationNoiseReport(NoiseReport localNoise, String serverNoise) {}
