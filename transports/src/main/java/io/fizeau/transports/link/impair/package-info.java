/**
 * Deterministic network impairment, as a function of seed and packet index: the text form, and the state machine that
 * applies it to one direction.
 */
@NullMarked
package io.fizeau.transports.link.impair;

import org.jspecify.annotations.NullMarked;
