package io.fizeau.bench.common.noise;

import java.util.Arrays;
import java.util.Optional;

/** A metric of system noise. Unless stated otherwise, it covers the interval between two snapshots. */
public enum NoiseMetric {
    /** The maximum hiccup: the wake-up delay of a thread that sleeps for 10 ms. */
    HICCUP_MAX("hiccup.max", "ms", NoiseScope.PROCESS),
    /** The 99th percentile of hiccups. */
    HICCUP_P99("hiccup.p99", "ms", NoiseScope.PROCESS),
    /** The number of hiccups over 1 ms. */
    HICCUP_COUNT("hiccup.over1ms", "#", NoiseScope.PROCESS),
    /** The number of involuntary context switches. */
    INVOLUNTARY("involuntary", "#", NoiseScope.PROCESS),
    /** The number of garbage collections. */
    GC_COUNT("gc.count", "#", NoiseScope.PROCESS),
    /** The time spent in garbage collection. */
    GC_TIME("gc", "ms", NoiseScope.PROCESS),
    /** The time spent at safepoints, including GC pauses. */
    SAFEPOINT_TIME("safepoint", "ms", NoiseScope.PROCESS),
    /** The steal time of the most affected CPU, typically with 10 ms granularity. */
    STEAL("steal", "ms", NoiseScope.HOST),
    /** The time in which some thread waited for a CPU (PSI cpu.some). */
    PRESSURE("pressure", "ms", NoiseScope.HOST),
    /** The datagrams dropped because a socket's receive buffer was full. */
    DATAGRAM_DROPS("udp.drops", "#", NoiseScope.HOST),
    /** The packets dropped because a kernel backlog queue was full. */
    BACKLOG_DROPS("softnet.drops", "#", NoiseScope.HOST),
    /** The one-minute load average at the end of the interval. */
    LOAD("load", "#", NoiseScope.HOST);

    private final String label;
    private final String unit;
    private final NoiseScope scope;

    NoiseMetric(final String label, final String unit, final NoiseScope scope) {
        this.label = label;
        this.unit = unit;
        this.scope = scope;
    }

    /** Returns the name used in files and result rows: letters, digits and dots. */
    public String label() {
        return label;
    }

    /** Returns the unit in JMH's notation: ms, or # for counts and ratios. */
    public String unit() {
        return unit;
    }

    /** Returns whether the metric is per process or per host. */
    public NoiseScope scope() {
        return scope;
    }

    /** Returns the metric with the given label, if any. */
    public static Optional<NoiseMetric> of(final String label) {
        return Arrays.stream(values())
                .filter(metric -> metric.label.equals(label))
                .findFirst();
    }
}
