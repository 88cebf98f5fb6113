package io.fizeau.core.settings;

/** A bottleneck that an {@link Option} can relieve. {@code fizeau run --why} changes the option to test such a diagnosis. */
public enum Relief {
    /** The bytes that may be in flight. */
    WINDOW,
    /** Drops in a full socket buffer. */
    SOCKET_DROPS,
    /** The time to wake a blocked thread. */
    WAKE_UPS,
    /** The kernel's work per message. */
    SYSTEM_CALLS,
    /** The wait of a small message for further ones, as in Nagle's algorithm. */
    COALESCING,
    /** The splitting of a message that exceeds the option's value in bytes. */
    FRAGMENTATION,
    /** The back pressure of one subscriber on the others. */
    SLOW_SUBSCRIBER
}
