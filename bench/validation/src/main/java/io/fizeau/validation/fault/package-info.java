/** A plug-in that injects pauses through the public transport SPI. */
@NullMarked
package io.fizeau.validation.fault;

import org.jspecify.annotations.NullMarked;
