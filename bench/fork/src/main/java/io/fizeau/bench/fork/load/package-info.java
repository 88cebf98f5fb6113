/**
 * Single-threaded load generators: the closed loop, the open loop and the credit-based one-way stream.
 *
 * <p><b>Schedule lag is separated from the transport's delay.</b> A message of an open loop can miss its intended send
 * time for two reasons: the load generator's thread was late, or the transport was still busy with earlier messages.
 * Only the first, the <i>schedule lag</i>, is a measurement error.
 *
 * <p>Fizeau divides each message's delay between the two. Without a backlog, the time until the sending thread is
 * ready is schedule lag, and the rest belongs to the transport. With a backlog, the delay is divided in proportion to
 * what each side has contributed to the backlog. The response time includes both parts.
 *
 * <p>These alternatives are worse:
 *
 * <ul>
 *   <li>Defining schedule lag as actual minus intended send time. If one {@code send} blocks, the load generator would
 *       be blamed for the delay of all messages behind it.
 *   <li>Blaming the transport whenever the sender is behind schedule. A load generator that is always slightly late
 *       would go unnoticed.
 * </ul>
 */
@NullMarked
package io.fizeau.bench.fork.load;

import org.jspecify.annotations.NullMarked;
