/** The description of a host, its build and its default JVM, which that JVM writes. */
@NullMarked
package io.fizeau.bench.coordinator.runfolder;

import org.jspecify.annotations.NullMarked;
