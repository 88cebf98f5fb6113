/** Analytical models of loss recovery, for comparison with measurements. Each states its source and assumptions. */
@NullMarked
package io.fizeau.transports.link.model;

import org.jspecify.annotations.NullMarked;
