/** A replicated log over any transport, with Raft or Multi-Paxos. */
@NullMarked
package io.fizeau.transports.consensus;

import org.jspecify.annotations.NullMarked;
