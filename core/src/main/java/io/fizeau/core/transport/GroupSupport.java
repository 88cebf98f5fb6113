package io.fizeau.core.transport;

/** Whether a transport can send one message to a group of receivers with one call, and on which networks. */
public enum GroupSupport {
    /** It has no group send. A fan-out sends one copy on each connection. */
    NONE,
    /** It has a group send wherever its connections work. */
    ANY_NETWORK,
    /** It uses IP multicast with an address that the user has not chosen, so it must run in a private network namespace. */
    PRIVATE_NETWORK;

    /** Returns whether {@link Node#openGroup} and {@link Node#joinGroup} are implemented. */
    public boolean isSupported() {
        return this != NONE;
    }
}
