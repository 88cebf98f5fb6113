package io.fizeau.studies.balancing;

/** Selects servers for one client, or for all if it is {@linkplain #isShareable shareable}. Used by a single thread. Must not allocate in the steady state. */
public interface ServerSelector {
    /** The delay that disables duplicates. */
    long NEVER = Long.MAX_VALUE;

    /**
     * Returns the index of a server that is up.
     *
     * @param servers the client's view. For a duplicate, the server of the original appears as down.
     */
    int select(ServerView servers);

    /**
     * Returns the delay after which the latest request, if still outstanding, is duplicated to another server, or
     * {@link #NEVER}.
     */
    default long duplicateDelayNs() {
        return NEVER;
    }

    /** Returns whether a duplicate may be sent now. Called when its delay has expired. */
    default boolean tryAcquireDuplicate() {
        return true;
    }

    /** Returns whether a slow server gets less work, so that it is not overloaded before the others. Such a policy settles sooner. */
    default boolean avoidsBusyServers() {
        return false;
    }

    /**
     * Returns whether the selectors of all clients converge to the same behaviour, because they ignore their client's outstanding
     * requests. One selector then serves all clients, so it reaches its steady state as soon as that of a single client.
     */
    default boolean isShareable() {
        return false;
    }

    /** Returns whether the first server to start a request cancels the other attempt. */
    default boolean isTied() {
        return false;
    }

    /**
     * Called on a request's first response.
     *
     * @param latencyNs the time since the request was sent.
     */
    default void onResponse(final long latencyNs) {}
}
