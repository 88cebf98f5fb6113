package io.fizeau.transports.datagram.session;

import io.fizeau.core.transport.CloseReason;
import org.agrona.DirectBuffer;

/** Receives session events. Each callback may send on the session or close it. */
interface SessionHandler {
    /** Called once when the session opens, before any message. */
    void onOpen();

    /**
     * Called for each received message. The buffer is valid only during the call.
     *
     * @return false if the message is not consumed and must be redelivered by {@link DatagramSession#deliver}.
     */
    boolean onMessage(DirectBuffer buffer, int offset, int length);

    /** Called once, as the last callback, when the session closes other than by {@link DatagramSession#close}. */
    void onClosed(CloseReason reason);
}
