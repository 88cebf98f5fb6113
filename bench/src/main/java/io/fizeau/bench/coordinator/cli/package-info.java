/** The command line: {@code fizeau run, sweep, list, serve, doctor, check}. */
@NullMarked
package io.fizeau.bench.coordinator.cli;

import org.jspecify.annotations.NullMarked;
