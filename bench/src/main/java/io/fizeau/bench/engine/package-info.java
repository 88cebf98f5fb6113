/** Runs forks in interleaved rounds and time slices, until their comparison has a verdict. Start at {@link Engine#run}. */
@NullMarked
package io.fizeau.bench.engine;

import org.jspecify.annotations.NullMarked;
