package io.fizeau.transports.link.relay;

/** Moves packets through the impaired paths. All methods are called on the relay thread. */
public interface PacketForwarder {
    /** Called once before the first {@link #forward}. */
    default void onStart() {}

    /** Forwards available packets, logs those between client and server, and returns the number received or sent. */
    int forward(LinkPaths paths);

    /** Returns the log, which is always the same object. */
    PacketLog log();

    /**
     * Waits briefly for work.
     *
     * @param workCount the result of the last {@link #forward}.
     */
    void idle(int workCount, LinkPaths paths);

    /** Releases the forwarder's resources. */
    void onClose();
}
