package io.fizeau.transports.datagram.session;

/** The handler of a session that a {@link ServerEndpoint} accepted. It receives a reference to that session. */
public interface AcceptedSessionHandler extends SessionHandler {
    /** Supplies the session. Called before {@link #onOpen()}. */
    void onSession(DatagramSession session);
}
