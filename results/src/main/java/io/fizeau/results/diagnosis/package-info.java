/** Names the bottleneck of a row from its counters. */
@NullMarked
package io.fizeau.results.diagnosis;

import org.jspecify.annotations.NullMarked;
