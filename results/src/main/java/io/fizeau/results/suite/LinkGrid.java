package io.fizeau.results.suite;

import java.util.ArrayList;
import java.util.List;

/**
 * The emulated links and TCP settings that a suite measures unless the user selects impairments. Immutable.
 *
 * @param standard the cells of the quick and standard profiles; empty if the suite needs no link.
 * @param thorough the cells of the thorough profile.
 * @param minimal the cells of Fizeau's own ARQ protocols if the user selects no transports.
 * @param addsLossless whether a selected impairment is also measured without its loss, as a control.
 */
public record LinkGrid(List<Cell> standard, List<Cell> thorough, List<Cell> minimal, boolean addsLossless) {
    /** The grid of a suite that runs on plain loopback by default. */
    public static final LinkGrid NONE = new LinkGrid(List.of(), List.of(), List.of(), false);

    private static final List<String> CONGESTION_CONTROLS = List.of("reno", "cubic", "bbr");

    private static final List<String> RTO_MINS = List.of(Cell.LINUX_RTO_MIN, "5ms");
    private static final String SHORT = "delay=1ms";
    private static final String LONG = "delay=10ms";

    /** A rate that a user-space link sustains on two CPUs, with a queue of one bandwidth-delay product at 20 ms. */
    private static final String RATE = ":rate=100mbit:queue=256k";

    private static final Cell SHORT_LOSSY = Cell.of("loss=1%:" + SHORT);
    private static final Cell LONG_LOSSY = Cell.of("loss=1%:" + LONG);
    private static final List<Cell> ALL_LATENCIES = product(withLosses(SHORT, LONG), RTO_MINS);

    static final LinkGrid OPEN_LOOP = new LinkGrid(
            List.of(
                    Cell.of(SHORT),
                    SHORT_LOSSY,
                    Cell.of(LONG),
                    LONG_LOSSY,
                    LONG_LOSSY.withCongestion("reno"),
                    LONG_LOSSY.withCongestion("bbr"),
                    Cell.of("loss=1%:burst=4:" + LONG),
                    Cell.of("loss=5%:" + LONG)),
            ALL_LATENCIES,
            List.of(LONG_LOSSY),
            true);

    static final LinkGrid CLOSED_LOOP = new LinkGrid(
            List.of(SHORT_LOSSY, LONG_LOSSY, SHORT_LOSSY.withRtoMin("5ms")), ALL_LATENCIES, List.of(SHORT_LOSSY), true);

    static final LinkGrid GOODPUT = new LinkGrid(
            product(
                    List.of(LONG + RATE, "loss=0.1%:" + LONG + RATE, "loss=1%:" + LONG + RATE),
                    List.of(Cell.LINUX_RTO_MIN)),
            product(withLosses(SHORT + RATE, LONG + RATE), List.of(Cell.LINUX_RTO_MIN)),
            List.of(Cell.of("loss=1%:" + LONG + RATE)),
            false);

    static final LinkGrid BLACKOUT = new LinkGrid(
            List.of(Cell.of(LONG), Cell.of(LONG).withCongestion("bbr")),
            product(List.of(SHORT, LONG), RTO_MINS),
            List.of(),
            false);

    private static final List<Cell> UNLIMITED = List.of(Cell.of("rate=10gbit"));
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

    private static List<Cell> product(final List<String> impairments, final List<String> rtoMins) {
        final List<Cell> cells = new ArrayList<>();
        for (final String impairment : impairments) {
            for (final String congestion : CONGESTION_CONTROLS) {
                rtoMins.forEach(rtoMin -> cells.add(new Cell(impairment, congestion, rtoMin)));
            }
        }
        return cells;
    }

    /**
     * One link.
     *
     * @param impairment in the syntax of {@code --impair}.
     * @param congestion TCP's congestion control.
     * @param rtoMin TCP's min retransmission timeout.
     */
    public record Cell(String impairment, String congestion, String rtoMin) {
        /** Linux's default min retransmission timeout. */
        public static final String LINUX_RTO_MIN = "200ms";

        /** Returns a cell with Linux's default TCP settings. */
        public static Cell of(final String impairment) {
            return new Cell(impairment, "cubic", LINUX_RTO_MIN);
        }

        /** Returns a copy with another congestion control. */
        public Cell withCongestion(final String name) {
            return new Cell(impairment, name, rtoMin);
        }

        /** Returns a copy with another min retransmission timeout. */
        public Cell withRtoMin(final String time) {
            return new Cell(impairment, congestion, time);
        }
    }
}
