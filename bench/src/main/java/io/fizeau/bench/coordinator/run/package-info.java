/** The pipeline from an experiment to its report. */
@NullMarked
package io.fizeau.bench.coordinator.run;

import org.jspecify.annotations.NullMarked;
