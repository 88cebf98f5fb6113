package io.fizeau.core.layer;

/**
 * The factory of a node's {@link Transform}s. It holds their shared state, such as the parsed options.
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
}
