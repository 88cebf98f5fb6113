/** The main classes that the coordinator starts on a measured JDK. It starts those of other builds by these names. */
@NullMarked
package io.fizeau.bench.coordinator.runner;

import org.jspecify.annotations.NullMarked;
