/** The I/O side of the datagram transports: sockets, clock, threads and common options. */
@NullMarked
package io.fizeau.transports.datagram.node;

import org.jspecify.annotations.NullMarked;
