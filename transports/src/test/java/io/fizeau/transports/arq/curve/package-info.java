/**
 * Compares the protocols with analytical models on an ideal link in virtual time.
 * {@link io.fizeau.transports.arq.curve.CurvesTest} checks and generates the curves of docs/studies/reliability.md.
 */
@NullMarked
package io.fizeau.transports.arq.curve;

import org.jspecify.annotations.NullMarked;
