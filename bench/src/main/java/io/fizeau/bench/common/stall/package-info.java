/** Detection of host stalls; see {@code docs/methodology/measurement.md}. */
@NullMarked
package io.fizeau.bench.common.stall;

import org.jspecify.annotations.NullMarked;
