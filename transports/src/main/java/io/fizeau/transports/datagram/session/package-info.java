/**
 * The sans-I/O session layer shared by all reliability protocols: stateless cookie handshake, keep-alive, idle timeout
 * and close.
 *
 * <p><b>Reliability protocols are state machines without I/O.</b> {@code udp} and the five {@code arq-*} transports
 * exist to compare methods of loss recovery. A fair comparison requires that they share all other code. Verifying them
 * requires many reproducible patterns of loss.
 *
 * <p>Each protocol is a {@code ReliabilityProtocol}: a state machine whose inputs are messages, received datagrams and
 * the time. Its outputs are datagrams, messages and its next deadline. One I/O layer connects all protocols to
 * sockets. Tests run the same state machines over a simulated link in virtual time.
 *
 * <ul>
 *   <li>Options are not negotiated, so a result always uses the configured window. Both ends must agree.
 *   <li>Every datagram has a CRC-32C, also with {@code udp}. All six transports thus pay the same for the checksum,
 *       and a corrupt datagram counts as lost.
 * </ul>
 *
 * <p>Rejected: threads and timers inside the protocols, because they cannot be tested deterministically.
 *
 * <p>The cost: a handler that sends from {@code onMessage} re-enters the state machine. A protocol must therefore
 * update its state before it delivers a message.
 *
 * <p><a href="doc-files/wire-format.html">The wire format</a> describes the datagrams and the protocols.
 */
@NullMarked
package io.fizeau.transports.datagram.session;

import org.jspecify.annotations.NullMarked;
