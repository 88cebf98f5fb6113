package io.fizeau.bench.fork.recovery;

import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import java.util.Map;
import java.util.Set;

/** What a planted loss does to the packets of one direction. */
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

    /** The impairments that neither lose nor reorder packets, nor change the time of a recovery. */
    public static final Set<ImpairmentFeature> LINK_FEATURES =
            Set.of(ImpairmentFeature.DELAY, ImpairmentFeature.DUPLICATION, ImpairmentFeature.RATE);

    private static final int MAX_PACKETS = 64;
    private static final int MIN_RATE_PER_SECOND = 10;
    private static final double NS_PER_SECOND = 1e9;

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

    /** Throws {@link TransportException} unless the pattern of a row can be planted at its rate and on its link. */
    public static void check(final Map<String, String> params) {
        final TrialImpairment link = TrialImpairment.of(params, Impairment.NONE);
        checkRate(params, link.roundTripNs());
        ImpairmentFeature.unsupported(link.impairment(), LINK_FEATURES).ifPresent(text -> {
            throw TransportException.badRequest("suite recovery " + text);
        });
    }

    /** A burst or a reordering must be over before the transport can react, or it would hit a retransmission. */
    private static void checkRate(final Map<String, String> params, final long roundTripNs) {
        final String patternName = params.getOrDefault("pattern", "");
        final LossPattern pattern = parse(patternName);
        final int packets = pattern.parsePackets(params.getOrDefault("packets", AUTO));
        final double ratePerSecond = OpenLoopParams.of(params).arrivals().ratePerSecond();
        if (ratePerSecond < MIN_RATE_PER_SECOND) {
            throw TransportException.badRequest(
                    "a planted loss needs a rate of " + MIN_RATE_PER_SECOND + " msg/s or more");
        }
        final int intervals = pattern == REORDER ? packets : packets - 1;
        if (intervals > 0 && intervals * NS_PER_SECOND / ratePerSecond >= roundTripNs) {
            throw TransportException.badRequest("the pattern " + patternName + " spans " + intervals
                    + " send intervals, which must be shorter than the link's RTT: raise the rate or the delay, or select"
                    + " -p pattern=gap,tail");
        }
    }
}
