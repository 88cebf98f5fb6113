/** The doctor command's checks of whether a host is suitable for benchmarking. */
@NullMarked
package io.fizeau.bench.coordinator.doctor;

import org.jspecify.annotations.NullMarked;
