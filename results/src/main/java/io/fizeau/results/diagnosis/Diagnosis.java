package io.fizeau.results.diagnosis;

import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.Intervention;
import io.fizeau.results.run.InterventionOutcome;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What limits a row; see {@code docs/bottlenecks.md}. Immutable.
 *
 * @param evidence the counters that decided, in a phrase.
 */
public record Diagnosis(Bottleneck bottleneck, String evidence) {
    /** The stalls or drops per message that can determine p99, because each delays several messages. */
    private static final double TAIL_FRACTION = 0.001;

    /** What adds less than this to a mean does not limit it. */
    private static final double MIN_MEAN_OVER_MEDIAN = 1.1;

    /** Returns the diagnosis of the first metric of a row's suite; empty if the suite has none. */
    public static Optional<Diagnosis> of(final Row row) {
        return row.suite().flatMap(suite -> of(row, suite.primaryMetrics().get(0)));
    }

    /**
     * Returns the diagnosis of a stored row; empty if its suite has none.
     *
     * @param compared the metric to explain. Any but the mean and a percentile above p50 stands for the row's median or rate.
     */
    public static Optional<Diagnosis> of(final Row row, final Metric compared) {
        return row.suite()
                .filter(SuiteDescriptor::diagnosed)
                .map(suite -> row.forks().stream()
                        .flatMap(fork -> fork.entry().findings().stream())
                        .filter(ForkFinding::reportsFailedRequests)
                        .findFirst()
                        .map(failure -> new Diagnosis(Bottleneck.SERVER, failure.text()))
                        .orElseGet(() -> compared.id().equals(Metrics.MEAN.id())
                                ? ofMean(row, Evidence.of(row, suite, Metrics.P50))
                                : of(Evidence.of(row, suite, compared))));
    }

    /** A mean has the cause of the median, unless slow messages make up much of it, or loss raises it notably. */
    private static Diagnosis ofMean(final Row row, final Evidence median) {
        final double medianNs = median.get(Counter.MEDIAN_LATENCY);
        final MetricValue mean = RowMetrics.value(row, Metrics.MEAN);
        final double meanNs = mean.value();
        // Without retransmissions, each lost message counts as the deadline.
        if (mean.isLowerBound()
                && median.load() == Load.SUSTAINED
                && median.drops() > 0
                && !(median.get(Counter.RETRANSMISSIONS) > 0)) {
            return new Diagnosis(Bottleneck.LOSS, CommonRules.lossText(median));
        }
        if (!(meanNs >= MIN_MEAN_OVER_MEDIAN * medianNs)) {
            return of(median);
        }
        final Diagnosis tail = of(new Evidence(median.load(), TailLatency.ofMean(row, medianNs), median.counters()));
        return tail.bottleneck == Bottleneck.LOSS || medianNs < CommonRules.DOMINANT_LATENCY_FRACTION * meanNs
                ? tail
                : of(median);
    }

    /** Returns the diagnosis of a row, or {@link Bottleneck#UNKNOWN} if the interventions of the run have withdrawn it. */
    public static Optional<Diagnosis> of(final Run run, final Row row, final Metric compared) {
        final List<Intervention> interventions = run.interventions(row.key()).stream()
                .filter(intervention -> intervention.outcome() != InterventionOutcome.UNRELATED)
                .toList();
        final boolean isWithdrawn = !interventions.isEmpty()
                && interventions.stream()
                        .allMatch(intervention -> intervention.outcome() == InterventionOutcome.NO_GAIN);
        return of(row, compared)
                .map(diagnosis -> isWithdrawn
                        ? new Diagnosis(
                                Bottleneck.UNKNOWN,
                                "the diagnosis '" + diagnosis.bottleneck.label()
                                        + "' is withdrawn, because its remedy gained too little")
                        : diagnosis);
    }

    /**
     * Returns whether a socket buffer limits a row: through the window, or by dropping packets. It also does if loss and
     * the window limit the row together, so that neither is its diagnosis.
     *
     * @param setsWindow whether the size of the buffer is the row's window.
     */
    public static boolean isLimitedByBuffer(final Row row, final boolean setsWindow) {
        return row.suite()
                .filter(suite -> isLimitedByBuffer(
                        Evidence.of(row, suite, suite.primaryMetrics().get(0)), setsWindow))
                .isPresent();
    }

    static boolean isLimitedByBuffer(final Evidence row, final boolean setsWindow) {
        final Bottleneck bottleneck = of(row).bottleneck();
        if (bottleneck.isJvmPause() || row.overflowsInPauses()) {
            return false;
        }
        final boolean overflows = row.get(Counter.SOCKET_DROPS) > row.pathDrops();
        // A few delayed messages determine the tail.
        if (row.load() != Load.SATURATING
                && ((overflows && row.get(Counter.SOCKET_DROPS) > TAIL_FRACTION)
                        || (setsWindow
                                && row.get(Counter.RTT) > 0
                                && (row.get(Counter.WINDOW_STALLS) > TAIL_FRACTION
                                        || row.get(Counter.WINDOW_LIMITED) > TAIL_FRACTION)))) {
            return true;
        }
        return switch (bottleneck) {
            case WINDOW -> setsWindow || overflows;
            case LOSS -> overflows;
            // The counters can miss a full window, so a stream over a link needs another cause to clear the buffer.
            case UNKNOWN ->
                overflows
                        || (setsWindow
                                && (row.load() == Load.SATURATING
                                        ? row.get(Counter.RTT) > 0
                                        : RateRules.mayBeWindow(row)));
            default -> false;
        };
    }

    /** Returns whether a flow control window limits a row. The congestion window after an idle time does not count. */
    public static boolean isLimitedByWindow(final Row row) {
        return row.suite()
                .filter(SuiteDescriptor::diagnosed)
                .map(suite -> Evidence.of(row, suite, Metrics.P50))
                .filter(evidence -> of(evidence).bottleneck == Bottleneck.WINDOW)
                .filter(evidence -> evidence.load() == Load.SATURATING || LatencyRules.exceedsWindow(evidence))
                .isPresent();
    }

    /** Returns whether either its window or a link of unknown rate limits the rate of a row. */
    public static boolean mayBeLimitedByWindow(final Row row) {
        return ofMedian(row)
                .filter(evidence -> evidence.load() == Load.SATURATING && RateRules.isWindowOrLinkRate(evidence))
                .filter(evidence -> of(evidence).bottleneck == Bottleneck.UNKNOWN)
                .isPresent();
    }

    /** Returns whether a queue of the path may have dropped packets of a row, and no other cause explains its median or its rate. */
    public static boolean mayBeLimitedByQueueDrops(final Row row) {
        return ofMedian(row)
                .filter(evidence -> evidence.sum(Counter.NETWORK_DROPS, Counter.QUEUE_DROPS) > 0)
                .map(evidence -> of(evidence).bottleneck)
                .filter(bottleneck -> bottleneck == Bottleneck.LOSS || bottleneck == Bottleneck.UNKNOWN)
                .isPresent();
    }

    /** Returns how a row contradicts the RTT or the rate of its path, in a phrase; empty if it does not. */
    public static Optional<String> pathContradiction(final Row row) {
        return ofMedian(row).flatMap(evidence -> {
            if (evidence.undercutsRoundTrip()) {
                return Optional.of("p50 is far below the path's RTT of " + evidence.text(Counter.RTT));
            }
            return evidence.exceedsLinkRate()
                    ? Optional.of("it uses " + evidence.text(Counter.LINK_UTILIZATION) + " of the path's rate")
                    : Optional.empty();
        });
    }

    /** Returns whether one subscriber of a row's fan-out holds back the others. */
    public static boolean waitsForSubscriber(final Row row) {
        return ofMedian(row).filter(Evidence::waitsForSubscriber).isPresent();
    }

    private static Optional<Evidence> ofMedian(final Row row) {
        return row.suite().map(suite -> Evidence.of(row, suite, Metrics.P50));
    }

    /** Returns whether this diagnosis can mean a thread that has enough work for a CPU profile to explain it. */
    private boolean hasBusyThread(final Evidence row) {
        final double busy = switch (bottleneck) {
            case SENDER -> row.get(row.isFanOut() ? Counter.SERVER_BUSY : Counter.CLIENT_BUSY);
            case RECEIVER -> row.get(row.isFanOut() ? Counter.CLIENT_BUSY : Counter.SERVER_BUSY);
            case SYSTEM_CALLS, UNKNOWN -> Math.max(row.sum(Counter.CLIENT_BUSY), row.sum(Counter.SERVER_BUSY));
            default -> 0;
        };
        return busy >= CommonRules.MAX_IDLE_BUSY_FRACTION;
    }

    /** Returns whether this diagnosis of a user's server fits a wait for a delayed ACK, which no profile would show. */
    public boolean mayBeDelayedAck(final Row row) {
        return WorkloadLabel.isRequest(row.key().params())
                && (bottleneck == Bottleneck.SERVER || bottleneck == Bottleneck.UNKNOWN)
                && ofMedian(row).filter(RequestRules::mayWaitForAck).isPresent();
    }

    /** Returns what a user can do about this diagnosis of a row, if no setting relieves it. */
    public String nextStep(final Row row, final boolean hasProfile) {
        if (!WorkloadLabel.isRequest(row.key().params())) {
            if (bottleneck == Bottleneck.LOSS && isLimitedByBuffer(row, false)) {
                return "raise receiveBuffer, or send smaller bursts";
            }
            return ofMedian(row).filter(this::hasBusyThread).isPresent()
                    ? (hasProfile
                            ? "see the hot spots in the profile"
                            : "find the hot spots with 'fizeau run --flamegraph'")
                    : bottleneck.nextStep();
        }
        if (mayBeDelayedAck(row)) {
            return "40 ms is typical of Nagle's algorithm with delayed ACKs: set TCP_NODELAY in the server, or write each response at once";
        }
        // An HTTP server has no flame graph, no other protocol and no message size.
        return switch (bottleneck) {
            case LOSS -> "see the packets with --pcap";
            case HARNESS -> "lower the rate";
            default -> bottleneck.nextStep();
        };
    }

    static Diagnosis of(final Evidence evidence) {
        if (evidence.tail().isPresent() && evidence.load() != Load.SATURATING) {
            return TailRules.of(evidence, of(new Evidence(evidence.load(), TailLatency.NONE, evidence.counters())));
        }
        if (evidence.get(Counter.CLIENT_WINDOW) > 0) {
            return RateRules.clientWindow(evidence);
        }
        final Optional<Diagnosis> handler = CommonRules.workerPool(evidence)
                .or(() -> CommonRules.blockedHandler(evidence))
                .or(() -> CommonRules.workerTime(evidence));
        if (handler.isPresent()) {
            return handler.get();
        }
        if (Double.isNaN(evidence.get(Counter.CLIENT_BUSY))) {
            return new Diagnosis(Bottleneck.UNKNOWN, "no fork has the CPU time of its threads");
        }
        return first(rules(evidence), evidence)
                .or(() -> CommonRules.busyConnections(evidence))
                .orElseGet(() -> new Diagnosis(Bottleneck.UNKNOWN, CommonRules.busyText(evidence)));
    }

    private static List<Function<Evidence, Optional<Diagnosis>>> rules(final Evidence evidence) {
        final boolean isRate = evidence.load() == Load.SATURATING;
        if (evidence.get(Counter.MAX_IN_FLIGHT) > 0) {
            return isRate ? RequestRules.FOR_RATE : RequestRules.FOR_LATENCY;
        }
        return isRate ? RateRules.BY_PRECEDENCE : LatencyRules.BY_PRECEDENCE;
    }

    static Optional<Diagnosis> first(
            final List<Function<Evidence, Optional<Diagnosis>>> rules, final Evidence evidence) {
        return rules.stream().flatMap(rule -> rule.apply(evidence).stream()).findFirst();
    }

    static Optional<Diagnosis> when(final boolean applies, final Bottleneck bottleneck, final String evidence) {
        return applies ? Optional.of(new Diagnosis(bottleneck, evidence)) : Optional.empty();
    }

    /** Returns the bottleneck and its evidence, as in {@code limited by window: ...}. */
    public String text() {
        return (bottleneck == Bottleneck.UNKNOWN ? "no clear bottleneck" : "limited by " + bottleneck.label()) + ": "
                + evidence;
    }
}
