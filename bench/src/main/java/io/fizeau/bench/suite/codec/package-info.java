/** The codecs that {@link io.fizeau.bench.suite.CodecBenchmark} compares. */
@NullMarked
package io.fizeau.bench.suite.codec;

import org.jspecify.annotations.NullMarked;
