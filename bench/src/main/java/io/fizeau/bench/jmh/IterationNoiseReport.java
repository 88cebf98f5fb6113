package io.fizeau.bench.jmh;

import io.fizeau.bench.common.noise.NoiseReport;
import io.fizeau.bench.server.BenchmarkServer;

/**
 * The noise of one iteration.
 *
 * @param local the noise of the fork and its host.
 * @param server the result of {@link BenchmarkServer#stopNoiseMeasurement()}.
 */
record IterationNoiseReport(NoiseReport local, String server) {}
