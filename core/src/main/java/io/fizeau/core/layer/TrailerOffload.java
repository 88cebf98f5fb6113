package io.fizeau.core.layer;

/** A connection that can append a layer's {@link Trailer} while it frames a message, which saves the layer a copy of the message. */
public interface TrailerOffload {
    /**
     * Appends a trailer to every message, so that the peer receives both as one. Call it before the first send; repeating it has no
     * effect. The caller must keep each message short enough for its trailer. Thread-safe.
     *
     * @return false if this connection cannot do that.
     */
    boolean offload(Trailer trailer);
}
