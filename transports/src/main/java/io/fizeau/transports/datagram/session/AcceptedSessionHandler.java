package io.fizeau.transports.datagram.session;

/** A handler that needs a reference to its session. */
public interface AcceptedSessionHandler extends SessionHandler {
    /** Supplies the session. Called before {@link #onOpen()}. */
    void onSession(DatagramSession session);
}
