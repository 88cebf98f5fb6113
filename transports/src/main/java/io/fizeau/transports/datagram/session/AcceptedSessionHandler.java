package io.fizeau.transports.datagram.session;

/** The handler of a session that a {@link ServerEndpoint} accepted. It is given the session before any event. */
public interface AcceptedSessionHandler extends SessionHandler {
    /** Supplies the session. Called before {@link #onOpen()}. */
    void onSession(DatagramSession session);
}
