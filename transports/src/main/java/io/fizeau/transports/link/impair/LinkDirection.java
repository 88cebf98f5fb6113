package io.fizeau.transports.link.impair;

import io.fizeau.core.random.SplitMix64;

/** A direction of a link. */
public enum LinkDirection {
    /** From client to server; its parameters have the prefix {@code up.} in the text form. */
    TO_SERVER("up."),
    /** From server to client; its parameters have the prefix {@code down.} in the text form. */
    TO_CLIENT("down.");

    private static final long TO_CLIENT_SEED_SALT = 0x6261636b77617264L;

    private final String prefix;

    LinkDirection(final String prefix) {
        this.prefix = prefix;
    }

    /** Returns the prefix, including the dot, that restricts a parameter to this direction. */
    public String prefix() {
        return prefix;
    }

    /**
     * Returns the seed of this direction: the given seed for {@link #TO_SERVER}, and a hash of it for
     * {@link #TO_CLIENT}. The two directions thus lose different packets.
     */
    public long seed(final long seed) {
        return this == TO_SERVER ? seed : SplitMix64.mix(seed ^ TO_CLIENT_SEED_SALT);
    }
}
