/**
 * The sans-I/O session layer shared by all reliability protocols: stateless cookie handshake, keep-alive, idle timeout
 * and close.
 */
@NullMarked
package io.fizeau.transports.datagram.session;

import org.jspecify.annotations.NullMarked;
