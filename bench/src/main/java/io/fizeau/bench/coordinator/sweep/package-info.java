/** The rate sweep, which searches for the maximum sustainable rate of a transport. */
@NullMarked
package io.fizeau.bench.coordinator.sweep;

import org.jspecify.annotations.NullMarked;
