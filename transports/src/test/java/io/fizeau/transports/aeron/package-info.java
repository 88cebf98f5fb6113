/** TCK runs and Aeron-specific tests over real sockets and shared memory. */
@NullMarked
package io.fizeau.transports.aeron;

import org.jspecify.annotations.NullMarked;
