/**
 * Per-connection traces of message and datagram events, recorded in memory and written to files when the node closes.
 */
@NullMarked
package io.fizeau.transports.datagram.trace;

import org.jspecify.annotations.NullMarked;
