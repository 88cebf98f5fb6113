/** The {@code uds} transport: Unix domain stream sockets between processes on one host. */
@NullMarked
package io.fizeau.transports.uds;

import org.jspecify.annotations.NullMarked;
