/** The {@code udp} transport: one datagram per message, which may be lost, duplicated or reordered. */
@NullMarked
package io.fizeau.transports.udp;

import org.jspecify.annotations.NullMarked;
