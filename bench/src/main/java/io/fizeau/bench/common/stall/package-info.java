/** Detection of host stalls, and bounds on the latency without them; see {@code docs/methodology/stall-correction.md}. */
@NullMarked
package io.fizeau.bench.common.stall;

import org.jspecify.annotations.NullMarked;
