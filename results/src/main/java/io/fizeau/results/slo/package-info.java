/** Latency limits, and the check of a row against limits and required guarantees. */
@NullMarked
package io.fizeau.results.slo;

import org.jspecify.annotations.NullMarked;
