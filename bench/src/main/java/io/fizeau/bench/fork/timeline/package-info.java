/** Per-message analysis of a connection's client and server traces: latency, loss and recovery. */
@NullMarked
package io.fizeau.bench.fork.timeline;

import org.jspecify.annotations.NullMarked;
