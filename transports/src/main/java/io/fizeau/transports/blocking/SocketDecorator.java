package io.fizeau.transports.blocking;

import java.net.Socket;

/** Creates sockets and layers a protocol such as TLS over each. Thread-safe. */
public interface SocketDecorator {
    /** Plain TCP. */
    SocketDecorator PLAIN = new SocketDecorator() {};

    /** Creates an unconnected socket. The default is a plain {@link Socket}. */
    default Socket newSocket() {
        return new Socket();
    }

    /**
     * Wraps the stream of one connection without blocking. The default returns it unchanged.
     *
     * @param tcpStream an unused TCP stream, which the returned stream owns.
     */
    default BlockingStream wrap(final SocketStream tcpStream) {
        return tcpStream;
    }
}
