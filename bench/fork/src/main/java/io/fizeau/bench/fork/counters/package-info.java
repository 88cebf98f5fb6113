/** The protocol counters of a transport in one iteration, combined from those of client and server. */
@NullMarked
package io.fizeau.bench.fork.counters;

import org.jspecify.annotations.NullMarked;
