/** The interface between the pipeline and the benchmark sources, and the tools that those share. */
@NullMarked
package io.fizeau.bench.coordinator.source;

import org.jspecify.annotations.NullMarked;
