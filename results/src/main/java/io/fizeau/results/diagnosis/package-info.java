/**
 * Names the bottleneck of a row from its counters.
 *
 * <p><a href="doc-files/rules.html">The rules</a> lists the counters, and the order in which the rules apply.
 */
@NullMarked
package io.fizeau.results.diagnosis;

import org.jspecify.annotations.NullMarked;
