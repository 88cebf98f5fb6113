/** The fan-out load: one publisher on a schedule, and many subscribers of which one may be slow. */
@NullMarked
package io.fizeau.bench.fork.load.fanout;

import org.jspecify.annotations.NullMarked;
