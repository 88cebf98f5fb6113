package io.fizeau.results.suite;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A range of message sizes with its own latency metrics. The larger of a request and its response determines their
 * class. The upper limits are inclusive powers of four, so the classes are the same in every run.
 */
public enum SizeClass {
    /** Up to 64 B. */
    UP_TO_64("64", "<= 64 B"),
    /** Up to 256 B. */
    UP_TO_256("256", "65-256 B"),
    /** Up to 1 KiB. */
    UP_TO_1K("1k", "257 B-1 KiB"),
    /** Up to 4 KiB. */
    UP_TO_4K("4k", "1-4 KiB"),
    /** Up to 16 KiB. */
    UP_TO_16K("16k", "4-16 KiB"),
    /** Up to 64 KiB. */
    UP_TO_64K("64k", "16-64 KiB"),
    /** Up to 256 KiB. */
    UP_TO_256K("256k", "64-256 KiB"),
    /** Up to 1 MiB. */
    UP_TO_1M("1m", "256 KiB-1 MiB"),
    /** Up to 4 MiB. */
    UP_TO_4M("4m", "1-4 MiB"),
    /** Up to 16 MiB. */
    UP_TO_16M("16m", "4-16 MiB"),
    /** Up to 64 MiB. */
    UP_TO_64M("64m", "16-64 MiB");

    /** The maximum length of a message. */
    public static final int MAX_BYTES = 64 << 20;

    /** The prefix of all {@link #id()}s. */
    public static final String ID_PREFIX = "size.";

    private static final int FIRST_LIMIT_BITS = 6;
    private static final SizeClass[] CLASSES = values();

    private final String limit;
    private final String label;

    SizeClass(final String limit, final String label) {
        this.limit = limit;
        this.label = label;
    }

    /** Returns the class of a request and its response, whose lengths are from 1 to {@link #MAX_BYTES}. Hot path. */
    public static SizeClass of(final int requestBytes, final int responseBytes) {
        final int bits = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(requestBytes, responseBytes) - 1);
        return CLASSES[Math.max(0, bits - FIRST_LIMIT_BITS + 1) / 2];
    }

    /** Returns the class that a distribution's name or a metric's id belongs to, if any. */
    public static Optional<SizeClass> ofMetric(final String id) {
        return id.startsWith(ID_PREFIX)
                ? Stream.of(CLASSES)
                        .filter(each -> (id + ':').startsWith(each.id() + ':'))
                        .findFirst()
                : Optional.empty();
    }

    /** Returns the position in ascending order, from 0. It is part of the message header, and is not stored in runs. */
    @SuppressWarnings("EnumOrdinal") // the constants are declared in ascending order
    public int index() {
        return ordinal();
    }

    /** Returns the name of the latency distribution, such as {@code size.4k}. */
    public String id() {
        return ID_PREFIX + limit;
    }

    /** Returns the range for a table, such as {@code 1-4 KiB}. */
    public String label() {
        return label;
    }

    /**
     * Returns a percentile of the class: of the response time in an open loop, and of the RTT in a closed loop.
     *
     * @param percentileName one of {@link Metrics#PERCENTILES}.
     */
    public Metric percentile(final String percentileName) {
        return Metrics.percentile(id() + ':' + percentileName);
    }

    /** Returns the number of messages in the class, including the missing ones. */
    public Metric messages() {
        return Metric.descriptive(id() + ":messages", "#");
    }

    /** Returns the number of messages in the class that were lost or never sent. */
    public Metric missing() {
        return Metrics.total(id() + ":missing");
    }

    /** Returns the metrics that tables and CSV report. */
    public List<Metric> reportedMetrics() {
        return List.of(messages(), percentile("p50"), percentile("p99"), percentile("max"), missing());
    }

    /** Returns the ids of the metrics that can get a verdict. */
    public List<String> comparableMetrics() {
        return Metrics.PERCENTILES.stream()
                .map(this::percentile)
                .filter(metric -> metric.aggregation() == Aggregation.GEOMETRIC_MEAN)
                .map(Metric::id)
                .toList();
    }
}
