/** The server side of a benchmark: in a separate process, in a thread, or on another host. */
@NullMarked
package io.fizeau.bench.server;

import org.jspecify.annotations.NullMarked;
