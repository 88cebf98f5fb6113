/** The run folder: the output files of a run, which {@code results} and notebooks read. */
@NullMarked
package io.fizeau.bench.coordinator.runfolder;

import org.jspecify.annotations.NullMarked;
