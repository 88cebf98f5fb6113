package io.fizeau.core.layer;

/**
 * The factory of a node's {@link Transform}s. It holds their shared state, such as a key read from a file.
 * Implementations must be thread-safe, because several threads create connections.
 */
@FunctionalInterface
public interface TransformSource {
    /**
     * Creates the transform for one side of one connection.
     *
     * @param isClient true on the client side, false on the server side.
     */
    Transform newTransform(boolean isClient);

    /** Returns the maximum length of a {@link LayerHandshake} message, or 0 (the default) if there is no handshake. */
    default int maxHandshakeBytes() {
        return 0;
    }

    /** Returns the timeout of the {@link LayerHandshake}, measured from when the underlying connection opens. */
    default long handshakeTimeoutNs() {
        return 5_000_000_000L;
    }
}
