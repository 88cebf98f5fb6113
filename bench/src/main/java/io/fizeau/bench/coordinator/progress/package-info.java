/** Progress output for runs and sweeps. */
@NullMarked
package io.fizeau.bench.coordinator.progress;

import org.jspecify.annotations.NullMarked;
