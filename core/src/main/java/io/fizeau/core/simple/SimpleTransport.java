package io.fizeau.core.simple;

/**
 * A message transport, as a plug-in's author writes it. Fizeau adds the connection lifecycle, batching, redelivery and
 * counters. Three rules hold for a transport, its {@link Acceptor}s and its {@link MessageChannel}s:
 *
 * <ol>
 *   <li><b>One thread.</b> Fizeau never makes two calls on an acceptor or a channel at the same time, so they need no
 *       locks.
 *   <li><b>A buffer is valid during the call.</b> Whoever needs the bytes later copies them.
 *   <li><b>Failure throws.</b> Fizeau then closes the channel, and reports the exception. {@link java.io.EOFException}
 *       means that the peer has closed, and {@link java.net.ProtocolException} that it sent something invalid.
 * </ol>
 *
 * <p>This interface and the types in its signatures are stable within a major version.
 *
 * @implSpec Write a public class with a public no-argument constructor and no state, and name it in {@code
 *     META-INF/services/io.fizeau.core.simple.SimpleTransport}.
 */
public interface SimpleTransport {
    /** Returns the name and the guarantees. Called once, when the plug-in is loaded; must not acquire resources. */
    TransportDescription describe();

    /**
     * Starts a server, and blocks until clients can connect. A client-only transport does not implement this method.
     *
     * @param endpoint has the address to bind, whose port 0 selects a free port. If the transport declares a
     *     {@linkplain TransportDescription#process process}, it has the address of that broker instead.
     * @throws Exception if the server cannot start; nothing may be left open.
     */
    default Acceptor listen(final Endpoint endpoint) throws Exception {
        throw new UnsupportedOperationException("implement listen, or declare Guarantee.CLIENT_ONLY");
    }

    /**
     * Connects to a server, and may block until the channel can send. The server runs on another thread meanwhile.
     *
     * @param endpoint has the address of the server or the broker.
     * @throws Exception if the server cannot be reached; nothing may be left open.
     */
    MessageChannel connect(Endpoint endpoint) throws Exception;
}
