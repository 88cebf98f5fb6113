package io.fizeau.bench.fork.recovery;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;

/** What a planted loss does to the packets towards the server. */
public enum LossPattern {
    /** Drops one data packet of a steady stream, so later packets reveal the loss. */
    GAP(1),
    /** Drops consecutive data packets of a steady stream. */
    BURST(4),
    /** Drops the last packet of a request that nothing follows, so only a timer reveals the loss. */
    TAIL(1),
    /** Lets later data packets overtake one. The default stays below the threshold of three in RFC 5681 and RFC 9002. */
    REORDER(2);

    /** The value of the parameter {@code packets} that selects the pattern's default. */
    public static final String AUTO = "auto";

    private static final int MAX_PACKETS = 64;

    private final int defaultPackets;

    LossPattern(final int defaultPackets) {
        this.defaultPackets = defaultPackets;
    }

    /** Parses the parameter {@code pattern}, or throws {@link TransportException}. */
    public static LossPattern parse(final String text) {
        return Option.choice("pattern", LossPattern.class, GAP, "the planted loss")
                .parse(text);
    }

    /** Parses the parameter {@code packets}: how many are dropped, or overtake. Throws {@link TransportException}. */
    public int parsePackets(final String text) {
        if (text.equals(AUTO)) {
            return defaultPackets;
        }
        if (this == GAP) {
            throw TransportException.badRequest("packets=" + text
                    + " does not apply to the pattern gap, which drops one: add -p pattern=burst, tail or reorder");
        }
        return Option.integer("packets", defaultPackets, 1, MAX_PACKETS, "the number of packets")
                .parse(text);
    }
}
