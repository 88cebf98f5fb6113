package io.fizeau.studies.scale.fanout;

import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;

/** The metrics that a fan-out reports in addition to those of an open loop. */
public final class FanOutMetrics {

    /** The copies that did not reach their subscriber, excluding those for the slow one. */
    public static final Metric MISSING_COPIES = Metrics.total("fanout:missingCopies");

    /** The rate at which messages reached all subscribers, except the slow one, while the publisher was sending. */
    public static final Metric DELIVERY_RATE = Metric.higherIsBetter("fanout:delivered", "delivery rate", "1/s");

    /** The rate at which the slow subscriber consumed. Only a fork with a slow subscriber reports it. */
    public static final Metric SLOW_RATE = Metric.descriptive("slow:rate", "1/s");

    /** The copies that were still buffered for the slow subscriber at the end of an iteration. */
    public static final Metric SLOW_BACKLOG = Metric.descriptive("slow:backlog", "#");

    /** The copies for the slow subscriber that the server or the transport dropped. */
    public static final Metric SLOW_LOST = Metric.descriptive("slow:lost", "#");

    /** The standing queue of a slow subscriber whose copies may be dropped. */
    public static final Metric SLOW_LOSSY_QUEUE = Metrics.fraction("slow:lossyQueue");

    private FanOutMetrics() {}
}
