/** Compares the protocols with analytical models on an ideal link in virtual time. */
@NullMarked
package io.fizeau.transports.arq.curve;

import org.jspecify.annotations.NullMarked;
