/** Fizeau's own suites as a source of rows and launchers: their plug-ins, builds and forks. */
@NullMarked
package io.fizeau.bench.coordinator.runner;

import org.jspecify.annotations.NullMarked;
