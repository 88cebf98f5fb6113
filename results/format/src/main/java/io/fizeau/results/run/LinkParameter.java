package io.fizeau.results.run;

import io.fizeau.results.document.NumberParser;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The numbers in a row's impairment (see {@code docs/links.md}), for the direction from the client to the
 * server unless a method names both. A malformed value is NaN. Immutable.
 */
public final class LinkParameter {
    /** The name of the JMH parameter. */
    public static final String NAME = "impair";

    /** The parameter that is {@code off} if TCP keeps its congestion window while it is idle. */
    public static final String SLOW_START_AFTER_IDLE = "slowStartAfterIdle";

    /** The value of a TCP setting that is left to the operating system. */
    public static final String HOST_DEFAULT = "host";

    /** The settings of TCP on an emulated link unless the user selects others: Linux's defaults, whatever the host uses. */
    public static final Map<String, String> TCP_DEFAULTS = Map.of("congestion", "cubic", "rtoMin", "200ms");

    /** The parameters that configure TCP on a link. In every suite, they are part of a row's name. */
    public static final List<String> TCP_SETTINGS = List.of("congestion", "rtoMin", SLOW_START_AFTER_IDLE);

    /** The setting of {@link #lossPercent()}. */
    public static final String LOSS = "loss";

    /** The setting of {@link #queueBytes()}. A chart can use it as a parameter. */
    public static final String QUEUE = "queue";

    private static final String TO_SERVER = "up.";
    private static final List<String> DIRECTIONS = List.of(TO_SERVER, "down.");

    private final Map<String, String> settings = new LinkedHashMap<>();

    /** Reads the text of an impairment. */
    public LinkParameter(final String impairment) {
        for (final String setting : impairment.split(":", -1)) {
            final String[] nameAndValue = setting.split("=", 2);
            if (nameAndValue.length == 2) {
                settings.put(nameAndValue[0], nameAndValue[1]);
            }
        }
    }

    /** Returns the added one-way delay. */
    public double delayNs() {
        return value("delay").isEmpty() ? 0 : NumberParser.durationNs(value("delay"));
    }

    /** Returns the percentage of packets that are lost at random: 0 without loss, and NaN for other kinds of loss only. */
    public double lossPercent() {
        if (!value(LOSS).isEmpty()) {
            return NumberParser.percent(value(LOSS));
        }
        return Stream.of("gilbert", "drops", "blackout", "corrupt")
                        .allMatch(name -> value(name).isEmpty())
                ? 0
                : Double.NaN;
    }

    /** Returns whether either direction loses or corrupts packets at random, one by one or in bursts. */
    public boolean hasRandomLoss() {
        return summedLossPercent() > 0
                || DIRECTIONS.stream()
                        .anyMatch(direction ->
                                !value(direction, "gilbert").isEmpty() || percent(direction, "corrupt") > 0);
    }

    /** Returns the sum of both directions' setting {@code loss}, in percent. */
    public double summedLossPercent() {
        return DIRECTIONS.stream()
                .mapToDouble(direction -> percent(direction, LOSS))
                .sum();
    }

    private double percent(final String direction, final String name) {
        return value(direction, name).isEmpty() ? 0 : NumberParser.percent(value(direction, name));
    }

    /** Returns whether either direction has a rate limit. */
    public boolean hasRateLimit() {
        return DIRECTIONS.stream()
                .anyMatch(direction -> !value(direction, "rate").isEmpty());
    }

    /** Returns whether either direction has a changing rate, active queue management or a policer. */
    public boolean hasDynamicBottleneck() {
        return DIRECTIONS.stream()
                .anyMatch(direction -> value(direction, "rate").matches("@.*|.*/.*")
                        || !(value(direction, "aqm") + value(direction, "police")).isEmpty());
    }

    /** Returns the size of the queue, or NaN if there is none. */
    public double queueBytes() {
        return NumberParser.bytes(value(QUEUE));
    }

    /** Returns the rate limit, or NaN if there is no constant one. */
    public double bitsPerSecond() {
        return NumberParser.bitsPerSecond(value("rate"));
    }

    /** Returns the impairment without a setting such as {@link #LOSS}; empty if nothing else remains. */
    public String without(final String name) {
        return settings.entrySet().stream()
                .filter(setting ->
                        !setting.getKey().equals(name) && !setting.getKey().equals(TO_SERVER + name))
                .map(setting -> setting.getKey() + '=' + setting.getValue())
                .collect(Collectors.joining(":"));
    }

    private String value(final String name) {
        return value(TO_SERVER, name);
    }

    private String value(final String direction, final String name) {
        return settings.getOrDefault(direction + name, settings.getOrDefault(name, ""));
    }
}
