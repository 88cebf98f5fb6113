package io.fizeau.bench.jmh;

import io.fizeau.bench.common.latency.LatencyBin;
import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.fork.load.OpenLoopCounts;
import io.fizeau.bench.fork.load.PhaseReport;
import io.fizeau.results.run.LinkSample;
import io.fizeau.results.run.SequenceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The metrics that a benchmark recorded in an iteration, published for {@link LatencyProfiler}. It holds values rather
 * than a connection, because JMH tears down the trial before the last profiler call. Immutable; publishing is per fork
 * and thread-safe.
 *
 * @param distributions the latency distributions by label, in display order.
 * @param counts the message counters; {@link OpenLoopCounts#NONE} for a closed loop, which cannot lose messages.
 * @param scalars the scalar metrics, such as the cost per message and protocol counters.
 * @param sequence the packets and responses around one loss; usually empty.
 * @param linkSamples the course of a stream over a changing rate; usually empty.
 * @param hasWarmUpCheck whether JIT activity and an improving score indicate an incomplete warm-up.
 */
public record IterationMetrics(
        Map<String, LatencyDistribution> distributions,
        OpenLoopCounts counts,
        List<SecondaryMetric> scalars,
        List<SequenceEvent> sequence,
        List<LinkSample> linkSamples,
        boolean hasWarmUpCheck) {
    /** The label of the response time: from the intended send time to the response. */
    public static final String RESPONSE = "response";

    /** The label of the service time: from the send start to the response. */
    public static final String SERVICE = "service";

    /** The label of the fraction of the client's polls that did work. */
    public static final String USEFUL_POLLS = "client:polls.useful";

    /** The label of the client's CPU time per message. */
    public static final String CLIENT_CPU = "client:cpu.norm";

    /** The label of the client's allocation per message. */
    public static final String CLIENT_ALLOCATION = "client:alloc.norm";

    /** The label of the schedule lag: the time that a message waited for the sending thread. */
    public static final String SCHEDULE_LAG = "scheduleLag";

    /** The label of the send lag: the time that a message waited for the transport to accept it. */
    public static final String SEND_LAG = "send";

    /** The label of the flight time: from acceptance by the transport to the response. */
    public static final String FLIGHT = "flight";

    private static final AtomicReference<@Nullable IterationMetrics> LAST_PUBLISHED = new AtomicReference<>();

    /** Copies the collections, without the empty distributions, whose percentiles would read 0. */
    public IterationMetrics {
        distributions = new LinkedHashMap<>(distributions);
        distributions.values().removeIf(distribution -> distribution.count() == 0);
        scalars = List.copyOf(scalars);
    }

    /** Returns a copy with scalar metrics appended. */
    public IterationMetrics with(final List<SecondaryMetric> additionalScalars) {
        final List<SecondaryMetric> allScalars = new ArrayList<>(scalars);
        allScalars.addAll(additionalScalars);
        return new IterationMetrics(distributions, counts, allScalars, sequence, linkSamples, hasWarmUpCheck);
    }

    /** Returns a copy with an additional distribution in nanoseconds. */
    public IterationMetrics with(final String label, final LatencyDistribution distribution) {
        final Map<String, LatencyDistribution> allDistributions = new LinkedHashMap<>(distributions);
        allDistributions.put(label, distribution);
        return new IterationMetrics(allDistributions, counts, scalars, sequence, linkSamples, hasWarmUpCheck);
    }

    /** Returns a copy with other message counters. */
    public IterationMetrics withCounts(final OpenLoopCounts newCounts) {
        return new IterationMetrics(distributions, newCounts, scalars, sequence, linkSamples, hasWarmUpCheck);
    }

    /** Returns a copy with the events of a time-sequence chart. */
    public IterationMetrics withSequence(final List<SequenceEvent> events) {
        return new IterationMetrics(distributions, counts, scalars, events, linkSamples, hasWarmUpCheck);
    }

    /** Returns a copy with the course of a stream. JMH's score then follows the link's rate, so it shows no steady state. */
    public IterationMetrics withLinkSamples(final List<LinkSample> samples) {
        return new IterationMetrics(
                distributions, counts, scalars, sequence, samples, hasWarmUpCheck && samples.isEmpty());
    }

    /** Returns a copy for a result that timers or a link determine. Neither the compilers nor JMH's score show its steady state. */
    public IterationMetrics withoutWarmUpCheck() {
        return new IterationMetrics(distributions, counts, scalars, sequence, linkSamples, false);
    }

    /** Returns the metrics of an open loop. */
    public static IterationMetrics ofOpenLoop(final PhaseReport report, final List<SecondaryMetric> costMetrics) {
        final Map<String, LatencyDistribution> distributions = new LinkedHashMap<>();
        distributions.put(RESPONSE, report.responseTime());
        distributions.put(SERVICE, report.serviceTime());
        distributions.put(SCHEDULE_LAG, report.scheduleLag());
        distributions.put(SEND_LAG, report.sendLag());
        distributions.put(FLIGHT, report.flightTime());
        return new IterationMetrics(distributions, report.counts(), costMetrics, List.of(), List.of(), true);
    }

    /**
     * Returns the metrics of a closed loop.
     *
     * @param service the round-trip times; empty if round trips were timed in batches.
     */
    public static IterationMetrics ofClosedLoop(
            final LatencyDistribution service, final List<SecondaryMetric> costMetrics) {
        return new IterationMetrics(
                Map.of(SERVICE, service), OpenLoopCounts.NONE, costMetrics, List.of(), List.of(), true);
    }

    /** Returns the metrics of a load that records no latencies. */
    public static IterationMetrics ofCostMetrics(final List<SecondaryMetric> costMetrics) {
        return new IterationMetrics(Map.of(), OpenLoopCounts.NONE, costMetrics, List.of(), List.of(), true);
    }

    /** Returns the response times over time, or else the service times, in chronological order; empty if there are none. */
    List<LatencyBin> timeline() {
        final LatencyDistribution latencies = distributions.getOrDefault(RESPONSE, distributions.get(SERVICE));
        return latencies == null
                ? List.of()
                : latencies.timeline().stream()
                        .sorted(Comparator.comparingLong(LatencyBin::startNs))
                        .toList();
    }

    /** Publishes these as the metrics of the iteration that has just ended. */
    public void publish() {
        LAST_PUBLISHED.set(this);
    }

    /** Returns and clears the published metrics; null if there are none. */
    static @Nullable IterationMetrics take() {
        return LAST_PUBLISHED.getAndSet(null);
    }
}
