package io.fizeau.results.suite;

import java.util.ArrayList;
import java.util.List;

/**
 * The emulated links and TCP settings that a suite measures unless the user selects impairments. Immutable.
 *
 * @param standard the links of the quick and standard profiles; empty if the suite needs none.
 * @param thorough the links of the thorough profile.
 * @param minimal the links for Fizeau's own ARQ protocols if the user selects no transports.
 * @param addsLossless whether a selected impairment is also measured without its loss, as a control.
 */
public record LinkGrid(
        List<LinkConfig> standard, List<LinkConfig> thorough, List<LinkConfig> minimal, boolean addsLossless) {
    /** The grid of a suite that runs on plain loopback by default. */
    public static final LinkGrid NONE = new LinkGrid(List.of(), List.of(), List.of(), false);

    private static final List<String> CONGESTION_CONTROLS = List.of("reno", "cubic", "bbr");

    private static final List<String> RTO_MINS = List.of(LinkConfig.LINUX_RTO_MIN, "5ms");
    private static final String SHORT_DELAY = "delay=1ms";
    private static final String LONG_DELAY = "delay=10ms";

    /** A rate that a user-space link sustains on two CPUs, with a queue of one bandwidth-delay product at 20 ms. */
    private static final String RATE_LIMIT = ":rate=100mbit:queue=256k";

    private static final LinkConfig SHORT_LOSSY = LinkConfig.of("loss=1%:" + SHORT_DELAY);
    private static final LinkConfig LONG_LOSSY = LinkConfig.of("loss=1%:" + LONG_DELAY);
    private static final List<LinkConfig> ALL_LATENCY_LINKS =
            crossProduct(withLosses(SHORT_DELAY, LONG_DELAY), RTO_MINS);

    static final LinkGrid OPEN_LOOP = new LinkGrid(
            List.of(
                    LinkConfig.of(SHORT_DELAY),
                    SHORT_LOSSY,
                    LinkConfig.of(LONG_DELAY),
                    LONG_LOSSY,
                    LONG_LOSSY.withCongestion("reno"),
                    LONG_LOSSY.withCongestion("bbr"),
                    LinkConfig.of("loss=1%:burst=4:" + LONG_DELAY),
                    LinkConfig.of("loss=5%:" + LONG_DELAY)),
            ALL_LATENCY_LINKS,
            List.of(LONG_LOSSY),
            true);

    static final LinkGrid CLOSED_LOOP = new LinkGrid(
            List.of(SHORT_LOSSY, LONG_LOSSY, SHORT_LOSSY.withRtoMin("5ms")),
            ALL_LATENCY_LINKS,
            List.of(SHORT_LOSSY),
            true);

    static final LinkGrid GOODPUT = new LinkGrid(
            crossProduct(
                    List.of(
                            LONG_DELAY + RATE_LIMIT,
                            "loss=0.1%:" + LONG_DELAY + RATE_LIMIT,
                            "loss=1%:" + LONG_DELAY + RATE_LIMIT),
                    List.of(LinkConfig.LINUX_RTO_MIN)),
            crossProduct(
                    withLosses(SHORT_DELAY + RATE_LIMIT, LONG_DELAY + RATE_LIMIT), List.of(LinkConfig.LINUX_RTO_MIN)),
            List.of(LinkConfig.of("loss=1%:" + LONG_DELAY + RATE_LIMIT)),
            false);

    static final LinkGrid BLACKOUT = new LinkGrid(
            List.of(LinkConfig.of(LONG_DELAY), LinkConfig.of(LONG_DELAY).withCongestion("bbr")),
            crossProduct(List.of(SHORT_DELAY, LONG_DELAY), RTO_MINS),
            List.of(),
            false);

    private static final List<LinkConfig> UNLIMITED = List.of(LinkConfig.of("rate=10gbit"));
    static final LinkGrid COMPRESSION = new LinkGrid(UNLIMITED, UNLIMITED, UNLIMITED, false);

    /** Copies the lists. */
    public LinkGrid {
        standard = List.copyOf(standard);
        thorough = List.copyOf(thorough);
        minimal = List.copyOf(minimal);
    }

    private static List<String> withLosses(final String... links) {
        final List<String> impairments = new ArrayList<>();
        for (final String link : links) {
            impairments.add(link);
            for (final String loss : List.of("0.1%", "1%", "5%", "20%")) {
                impairments.add("loss=" + loss + ':' + link);
                impairments.add("loss=" + loss + ":burst=4:" + link);
            }
        }
        return impairments;
    }

    private static List<LinkConfig> crossProduct(final List<String> impairments, final List<String> rtoMins) {
        final List<LinkConfig> configs = new ArrayList<>();
        for (final String impairment : impairments) {
            for (final String congestion : CONGESTION_CONTROLS) {
                rtoMins.forEach(rtoMin -> configs.add(new LinkConfig(impairment, congestion, rtoMin)));
            }
        }
        return configs;
    }
}
