package io.fizeau.bench.common.noise;

import io.fizeau.core.host.HostFiles;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** One way in which a measurement can be disturbed. Each figure is of the time between two edges, unless it says otherwise. */
public enum NoiseFigure {
    /** The longest time by which a thread that asked to sleep 10 ms woke too late. */
    HICCUP_MAX("hiccup.max", "ms", Scope.PROCESS),
    /** The 99th percentile of the same. */
    HICCUP_P99("hiccup.p99", "ms", Scope.PROCESS),
    /** How often it woke more than 1 ms too late. */
    HICCUP_COUNT("hiccup.over1ms", "#", Scope.PROCESS),
    /** How often the kernel took a processor from a thread that wanted to go on. */
    INVOLUNTARY("involuntary", "#", Scope.PROCESS),
    /** Collections of garbage. */
    GC_COUNT("gc.count", "#", Scope.PROCESS),
    /** Time in them. */
    GC_TIME("gc", "ms", Scope.PROCESS),
    /** Time in which the JVM held its threads, garbage collection among other reasons. */
    SAFEPOINT_TIME("safepoint", "ms", Scope.PROCESS),
    /** What the hypervisor gave to others, of the processor from which it took most. Comes in ticks, of 10 ms as a rule. */
    STEAL("steal", "ms", Scope.HOST),
    /** Time in which some thread waited for a processor (PSI cpu.some). */
    PRESSURE("pressure", "ms", Scope.HOST),
    /** Datagrams that the kernel threw away because a socket's receive buffer was full. */
    DATAGRAM_DROPS("udp.drops", "#", Scope.HOST),
    /** Packets that the kernel threw away before any protocol saw them, because its backlog was full. */
    BACKLOG_DROPS("softnet.drops", "#", Scope.HOST),
    /** The load average over the last minute, at the end. */
    LOAD("load", "#", Scope.HOST);

    private final String label;
    private final String unit;
    private final Scope scope;

    NoiseFigure(final String label, final String unit, final Scope scope) {
        this.label = label;
        this.unit = unit;
        this.scope = scope;
    }

    /**
     * Its name in files and in rows.
     *
     * @return letters, digits and dots.
     */
    public String label() {
        return label;
    }

    /** {@return what it is counted in, as JMH would write it: ms, or # for a number of times or a ratio} */
    public String unit() {
        return unit;
    }

    /**
     * Whose it is.
     *
     * @return one process's, or the whole host's.
     */
    public Scope scope() {
        return scope;
    }

    /**
     * Finds a figure.
     *
     * @param label its name.
     * @return the figure, or empty if there is none.
     */
    public static Optional<NoiseFigure> of(final String label) {
        return Arrays.stream(values())
                .filter(figure -> figure.label.equals(label))
                .findFirst();
    }

    /** Whose a figure is. */
    public enum Scope {
        /** Of one process: both ends have their own. */
        PROCESS,
        /** Of the machine: the same for all that runs on it. */
        HOST
    }

    /**
     * A figure, or why there is none: what a platform does not tell is never a zero. Immutable.
     *
     * @param value in the figure's unit; NaN if it is not known.
     * @param reason why it is not known, or empty.
     */
    public record NoiseValue(double value, String reason) {
        /** Either is there. */
        public NoiseValue {
            if (Double.isNaN(value) == reason.isEmpty()) {
                throw new IllegalArgumentException(
                        "value=" + value + " reason='" + reason + "': a value is a number or has a reason");
            }
        }

        /**
         * A figure.
         *
         * @param value in its unit.
         */
        public static NoiseValue of(final double value) {
            return new NoiseValue(value, "");
        }

        /**
         * A count.
         *
         * @param value how many.
         */
        public static NoiseValue of(final long value) {
            return of((double) value);
        }

        /**
         * A figure that is not to be had.
         *
         * @param reason why, with or without {@link HostFiles#UNAVAILABLE} before it.
         */
        public static NoiseValue unavailable(final String reason) {
            final String bare = HostFiles.isKnown(reason) ? reason : reason.substring(HostFiles.UNAVAILABLE.length());
            return new NoiseValue(Double.NaN, bare);
        }

        /**
         * Whether there is a figure.
         *
         * @return false if only the reason is there.
         */
        public boolean isKnown() {
            return reason.isEmpty();
        }

        /**
         * As a text.
         *
         * @return the number with up to three decimals, or {@link HostFiles#UNAVAILABLE} and the reason.
         */
        public String text() {
            return isKnown()
                    ? String.format(Locale.ROOT, "%.3f", value).replaceFirst("\\.?0+$", "")
                    : HostFiles.UNAVAILABLE + reason;
        }

        /**
         * From a text.
         *
         * @param text what {@link #text()} gave.
         * @return the value; one that says so if the text is neither.
         */
        public static NoiseValue parse(final String text) {
            if (!HostFiles.isKnown(text)) {
                return unavailable(text);
            }
            try {
                return of(Double.parseDouble(text));
            } catch (final NumberFormatException e) {
                return unavailable("'" + text + "' is no number");
            }
        }
    }
}
