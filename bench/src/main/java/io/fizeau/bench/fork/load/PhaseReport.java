package io.fizeau.bench.fork.load;

import io.fizeau.core.latency.LatencyDistribution;
import io.fizeau.core.latency.LatencyRecorder;
import io.fizeau.core.latency.SlowestMessages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * What one phase of an open loop has shown. Immutable.
 *
 * @param counts what became of each message.
 * @param response from when a message was due to its answer. Percentiles of the messages that fell due: one that is missing counts
 *     as one that took the deadline.
 * @param service from when its send began to its answer, of the answered ones.
 * @param generatorLateness how long messages waited for the sending thread.
 * @param sendLag how long they waited for the transport to take them.
 * @param flight from when the transport had taken a message to its answer.
 * @param slowest the slowest answered messages.
 * @param tookNs how long the phase took, from its first message to its last, in nanoseconds.
 */
public record PhaseReport(
        LedgerCounts counts,
        LatencyDistribution response,
        LatencyDistribution service,
        LatencyDistribution generatorLateness,
        LatencyDistribution sendLag,
        LatencyDistribution flight,
        List<SlowestMessages.Slow> slowest,
        long tookNs) {
    /** Copies the list. */
    public PhaseReport {
        slowest = List.copyOf(slowest);
    }

    /**
     * The report of a phase that is over: no thread records any more.
     *
     * @param sender the one that sent.
     * @param unsent how many messages fell due and were not sent.
     * @param ledgers all that saw answers, closed.
     * @param corruptThere how many messages the far end found wrong.
     * @param stale how many answers came for earlier phases.
     * @param tookNs how long messages were sent.
     * @return the report; sender and ledgers are empty afterwards.
     */
    public static PhaseReport of(
            final PacedSender sender,
            final long unsent,
            final Collection<ResponseTracker> ledgers,
            final long corruptThere,
            final long stale,
            final long tookNs) {
        final long answered = sum(ledgers, ResponseTracker::answered);
        final long late = sum(ledgers, ledger -> ledger.late);
        final LedgerCounts counts = new LedgerCounts(
                sender.accepted() + unsent,
                sender.accepted(),
                unsent,
                answered - late,
                late,
                sender.accepted() - answered,
                sum(ledgers, ledger -> ledger.duplicated),
                sum(ledgers, ledger -> ledger.reordered),
                corruptThere + sum(ledgers, ledger -> ledger.corrupt),
                sender.refused(),
                stale,
                sender.backlog());
        ledgers.iterator().next().response.recordMissing(counts.missing(), 0, sender.deadlineNs);
        // What was not sent waited for one thing, whichever ledger it belongs to: it is one episode.
        ledgers.forEach(ledger -> ledger.response.recordMissing(
                0, ledger.missingRuns(sender.accepted()) + (unsent > 0 ? 1 : 0), sender.deadlineNs));
        final List<SlowestMessages.Slow> slowest = new ArrayList<>();
        ledgers.forEach(ledger -> slowest.addAll(ledger.slowest.take()));
        slowest.sort(Comparator.comparingLong(SlowestMessages.Slow::latencyNs).reversed());
        return new PhaseReport(
                counts,
                take(ledgers, ledger -> ledger.response),
                take(ledgers, ledger -> ledger.service),
                sender.generatorLateness.take(),
                sender.sendLag.take(),
                take(ledgers, ledger -> ledger.flight),
                slowest.subList(0, Math.min(slowest.size(), SlowestMessages.KEPT)),
                tookNs);
    }

    private static long sum(final Collection<ResponseTracker> ledgers, final ToLongFunction<ResponseTracker> count) {
        return ledgers.stream().mapToLong(count).sum();
    }

    private static LatencyDistribution take(
            final Collection<ResponseTracker> ledgers, final Function<ResponseTracker, LatencyRecorder> recorder) {
        return LatencyDistribution.sideBySide(
                ledgers.stream().map(ledger -> recorder.apply(ledger).take()).toList());
    }

    /**
     * What became of every message that fell due in one phase. Two sums hold: {@code due = accepted + unsent}, and
     * {@code accepted = onTime + late + lost}. The other counts stand beside them: a message may be refused before it is accepted, and
     * come twice, or after a later one.
     *
     * @param due how many fell due.
     * @param accepted how many the transport took.
     * @param unsent how many it had not taken when the deadline of the phase had passed.
     * @param onTime how many came back within the deadline, counted from when they were due.
     * @param late how many came back after it, but while the phase was still waited for.
     * @param lost how many had not come back when the phase was closed. One that comes in a later phase is {@code stale} there.
     * @param duplicated how many answers came for a message that was answered already.
     * @param reordered how many answers came after the answer to a later message of the same connection (as RFC 4737 has it).
     * @param corrupt how often a message, at the far end or as an answer, had a wrong length, header or content; it counts as lost
     *     unless it comes again.
     * @param refused how often a message was offered and not taken. It was offered again, and kept its due time.
     * @param stale how many answers came for messages of an earlier phase.
     * @param backlog how many had fallen due and not been accepted at the moment at which the phase ended, before the last ones were
     *     seen to: a transport that keeps up has next to none.
     */
    public record LedgerCounts(
            long due,
            long accepted,
            long unsent,
            long onTime,
            long late,
            long lost,
            long duplicated,
            long reordered,
            long corrupt,
            long refused,
            long stale,
            long backlog) {
        /** Checks that the sums hold. */
        public LedgerCounts {
            if (due != accepted + unsent || accepted != onTime + late + lost || lost < 0 || unsent < 0) {
                throw new IllegalStateException("the ledger does not add up: due=" + due + " accepted=" + accepted
                        + " unsent=" + unsent + " onTime=" + onTime + " late=" + late + " lost=" + lost);
            }
        }

        /** Of no messages. */
        public static final LedgerCounts NONE = new LedgerCounts(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

        /**
         * The messages without a known latency: they count as "at least the deadline".
         *
         * @return lost and unsent.
         */
        public long missing() {
            return lost + unsent;
        }
    }

    /**
     * What became of the messages of one phase.
     *
     * @param sent how many the transport accepted.
     * @param arrived how many came to their destination, each counted once: back here in a closed loop, at the far end one way.
     * @param outOfOrder how many came twice, late or after a later one.
     * @param refused how often a message was offered and not accepted; it was offered again.
     */
    public record PhaseCounts(long sent, long arrived, long outOfOrder, long refused) {
        /**
         * How many never came.
         *
         * @return a count, 0 or more.
         */
        public long lost() {
            return Math.max(0, sent - arrived);
        }
    }
}
