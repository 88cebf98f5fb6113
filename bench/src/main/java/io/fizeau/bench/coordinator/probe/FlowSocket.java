package io.fizeau.bench.coordinator.probe;

import java.io.IOException;
import java.util.Optional;

/** The socket and the clocks of a {@link UdpFlow}. Used by one thread. */
interface FlowSocket {
    /** Returns the length of a datagram on the wire, with all headers. */
    int packetBytes();

    /** Returns the number of the next datagram. */
    long nextSequence();

    /** Sends the next datagram without blocking; returns false if the socket is full. */
    boolean send(boolean requestsAck) throws IOException;

    /** Blocks until an acknowledgement arrives, or the time has passed. */
    Optional<ProbeAck> receive(long timeoutNs) throws IOException;

    long nanoTime();

    /** Returns the sender's {@link BusyClock}. */
    long busyNs();
}
