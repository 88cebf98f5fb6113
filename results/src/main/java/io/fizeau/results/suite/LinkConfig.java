package io.fizeau.results.suite;

/**
 * An emulated link with its TCP settings.
 *
 * @param impairment the impairment, in the syntax of {@code --impair}.
 * @param congestion TCP's congestion control algorithm.
 * @param rtoMin TCP's minimum retransmission timeout.
 */
public record LinkConfig(String impairment, String congestion, String rtoMin) {
    /** Linux's default min retransmission timeout. */
    public static final String LINUX_RTO_MIN = "200ms";

    /** Returns a link with Linux's default TCP settings. */
    public static LinkConfig of(final String impairment) {
        return new LinkConfig(impairment, "cubic", LINUX_RTO_MIN);
    }

    /** Returns a copy with another congestion control. */
    public LinkConfig withCongestion(final String name) {
        return new LinkConfig(impairment, name, rtoMin);
    }

    /** Returns a copy with another min retransmission timeout. */
    public LinkConfig withRtoMin(final String time) {
        return new LinkConfig(impairment, congestion, time);
    }
}
