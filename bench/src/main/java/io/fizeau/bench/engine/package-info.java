/**
 * Runs forks in interleaved rounds and time slices, until their comparison has a verdict. Start at {@link Engine#run}.
 *
 * <p><a href="doc-files/time-slices.html">Time slices</a> describes how forks alternate, and when they do not.
 */
@NullMarked
package io.fizeau.bench.engine;

import org.jspecify.annotations.NullMarked;
