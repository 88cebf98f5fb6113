/** An in-process ring buffer transport that measures the overhead of the harness. */
@NullMarked
package io.fizeau.transports.inproc;

import org.jspecify.annotations.NullMarked;
