/** Ways to turn a record into bytes and back, to be compared by {@link io.fizeau.bench.suite.CodecBenchmark}. */
@NullMarked
package io.fizeau.bench.suite.codec;

import org.jspecify.annotations.NullMarked;
