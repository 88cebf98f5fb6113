/** Tests of the datagram nodes over real sockets. */
@NullMarked
package io.fizeau.transports.datagram.node;

import org.jspecify.annotations.NullMarked;
