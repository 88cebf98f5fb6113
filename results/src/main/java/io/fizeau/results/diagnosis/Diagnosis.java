package io.fizeau.results.diagnosis;

import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.RemedyTrial;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TrialOutcome;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What limits a row; see {@code docs/methodology/bottlenecks.md}. Immutable.
 *
 * @param evidence the counters that decided, in a phrase.
 */
public record Diagnosis(Bottleneck bottleneck, String evidence) {
    /** The stalls or drops per message that can determine p99, because each delays several messages. */
    private static final double TAIL_FRACTION = 0.001;

    /** Returns the diagnosis of a stored row, which depends only on its counters; empty if its suite has none. */
    public static Optional<Diagnosis> of(final Row row) {
        return row.suite()
                .filter(SuiteDescriptor::diagnosed)
                .map(suite -> row.forks().stream()
                        .flatMap(fork -> fork.entry().findings().stream())
                        .filter(ForkFinding::reportsFailedRequests)
                        .findFirst()
                        .map(failure -> new Diagnosis(Bottleneck.SERVER, failure.text()))
                        .orElseGet(() -> of(Evidence.of(row, suite))));
    }

    /** Returns the diagnosis of a row, or {@link Bottleneck#UNKNOWN} if the trials of the run have withdrawn it. */
    public static Optional<Diagnosis> of(final Run run, final Row row) {
        final List<RemedyTrial> trials = run.trials(row.key());
        final boolean isWithdrawn =
                !trials.isEmpty() && trials.stream().allMatch(trial -> trial.outcome() == TrialOutcome.NO_GAIN);
        return of(row).map(diagnosis -> isWithdrawn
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
                .filter(suite -> isLimitedByBuffer(Evidence.of(row, suite), setsWindow))
                .isPresent();
    }

    static boolean isLimitedByBuffer(final Evidence row, final boolean setsWindow) {
        final boolean overflows = row.get(Counter.SOCKET_DROPS) > row.sum(Counter.LINK_DROPS, Counter.QUEUE_DROPS);
        // The diagnosis explains the median, but a few delayed messages determine the tail.
        if (row.load() != Load.SATURATING
                && ((overflows && row.get(Counter.SOCKET_DROPS) > TAIL_FRACTION)
                        || (setsWindow
                                && row.get(Counter.RTT) > 0
                                && (row.get(Counter.WINDOW_STALLS) > TAIL_FRACTION
                                        || row.get(Counter.WINDOW_LIMITED) > TAIL_FRACTION)))) {
            return true;
        }
        return switch (of(row).bottleneck()) {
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

    /** Returns what a user can do about this diagnosis of a row, if no setting relieves it. */
    public String nextStep(final Row row) {
        if (!row.key().params().containsKey(WorkloadLabel.REQUEST)) {
            return bottleneck.nextStep();
        }
        // An HTTP server has no flame graph, no other protocol and no message size.
        return switch (bottleneck) {
            case LOSS -> "see the packets with --pcap";
            case HARNESS -> "lower the rate";
            case UNKNOWN -> "read the notes and the costs in --full";
            default -> bottleneck.nextStep();
        };
    }

    static Diagnosis of(final Evidence evidence) {
        if (Double.isNaN(evidence.get(Counter.CLIENT_BUSY))) {
            return new Diagnosis(Bottleneck.UNKNOWN, "no fork has the CPU time of its threads");
        }
        return first(rules(evidence), evidence)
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
