package io.fizeau.transports.framing;

import io.fizeau.core.connection.ConnectionLifecycle;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;

/**
 * The framing of messages on a byte stream: length-prefixed ({@link LengthPrefixFraming}) or none ({@link Unframed}).
 * One instance per node; thread-safe.
 */
public interface StreamFraming {

    /**
     * Creates the codec of a new connection. The writer already contains any connection preface.
     *
     * @param connection the connection passed to the handler.
     * @param handler receives the messages.
     * @param lifecycle the connection's lifecycle.
     * @param isAccepted whether this is the server side.
     */
    MessageCodec newCodec(
            Connection connection, ConnectionHandler handler, ConnectionLifecycle lifecycle, boolean isAccepted);
}
