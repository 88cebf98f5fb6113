/** The {@code udp-proxy} link, and the relay thread that forwards packets for user-space links. */
@NullMarked
package io.fizeau.transports.link.relay;

import org.jspecify.annotations.NullMarked;
