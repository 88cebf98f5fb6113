package io.fizeau.results.suite;

import java.util.List;

/**
 * The metrics of one step of an offered rate. A message belongs to the step of its intended send time. Immutable.
 *
 * @param index the position in the parameter {@code rate}, from 0.
 */
public record StepMetrics(int index) {
    /** The prefix of all {@link #id()}s. */
    public static final String ID_PREFIX = "step.";

    /** The percentiles that are also recorded over the time of a period, as series of the {@link EventTimeline}. */
    public static final List<String> CHARTED_PERCENTILES = List.of("p50", "p99");

    /** Returns the name of the latency distribution, such as {@code step.1} for the first. */
    public String id() {
        return ID_PREFIX + (index + 1);
    }

    /** Returns one of {@link Metrics#PERCENTILES} of the response time. */
    public Metric percentile(final String percentileName) {
        return Metrics.percentile(id() + ':' + percentileName);
    }

    /** Returns the number of messages, including the missing ones. */
    public Metric messages() {
        return Metric.descriptive(id() + ":messages", "#");
    }

    /** Returns the number of messages that were lost or never sent. */
    public Metric missing() {
        return Metrics.total(id() + ":missing");
    }

    /** Returns the time from the step's end until its backlog has drained; absent if the rate does not fall, or the backlog outlasts the period. */
    public Metric drainTime() {
        return Metric.descriptive(id() + ":drain", "ns").withZeroText("no backlog");
    }

    /** Returns the metrics that tables and CSV report. */
    public List<Metric> reportedMetrics() {
        return List.of(messages(), percentile("p50"), percentile("p99"), percentile("max"), missing(), drainTime());
    }
}
