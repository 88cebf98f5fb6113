package io.fizeau.studies.consensus;

import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;

/** The metrics of the suites {@code consensus} and {@code failover}. All describe what the client sees. */
public final class ClusterMetrics {

    /** The slowest commit of a fork, which includes log compaction. */
    public static final Metric SLOWEST_COMMIT =
            Metrics.tail(Metric.lowerIsBetter("service:max", "slowest commit", "ns"));

    /** The client's retransmissions per command. */
    public static final Metric RETRIES = Metrics.fraction("consensus:retries");

    /** The longest interval without a response during a fault and the recovery from it; the median over a fork's faults. */
    public static final Metric UNAVAILABILITY = Metric.lowerIsBetter("failover:gap", "unavailability", "ns");
    /** The maximum of that interval over all faults. */
    public static final Metric MAX_UNAVAILABILITY =
            Metrics.duration("failover:maxGap").withAggregation(Aggregation.MAX);
    /** The fraction of the commands scheduled during a fault that got a response within half an election timeout. */
    public static final Metric AVAILABILITY = Metric.higherIsBetter("failover:availability", "availability", "fraction")
            .withFloor(0.01);
    /** The time from the end of a fault until every node has applied a command that was submitted after it. */
    public static final Metric CATCH_UP = Metric.lowerIsBetter("failover:catchUp", "catch-up time", "ns");
    /** The part of the catch-up time in which a process starts and recovers its log. */
    public static final Metric RESTART = Metrics.duration("failover:restart");
    /** The number of commands without a response after five election timeouts. */
    public static final Metric TIMEOUTS = Metrics.total("failover:timeouts");
    /** The number of injected faults. */
    public static final Metric FAULTS =
            Metric.descriptive("failover:faults", "#").withAggregation(Aggregation.SUM);

    /** The number of faults in whose second half the client got no response. */
    public static final Metric OUTLASTED_FAULTS = Metrics.total("failover:outlasted");
    /** The number of commands that an iteration added to the checked history. */
    public static final Metric CHECKED_COMMANDS =
            Metric.descriptive("failover:checked", "#").withAggregation(Aggregation.SUM);

    /** The planned duration of a fault. */
    public static final Metric FAULT_TIME = Metric.descriptive("failover:faultTime", "ns");

    private ClusterMetrics() {}
}
