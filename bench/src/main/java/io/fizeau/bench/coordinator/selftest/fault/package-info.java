/** A fault-injecting plug-in that uses only the public transport SPI, so it cannot cooperate with the stall recorder. */
@NullMarked
package io.fizeau.bench.coordinator.selftest.fault;

import org.jspecify.annotations.NullMarked;
