/** The SPI for consensus protocols, and the client and session state that give all of them exactly-once semantics. */
@NullMarked
package io.fizeau.core.cluster;

import org.jspecify.annotations.NullMarked;
