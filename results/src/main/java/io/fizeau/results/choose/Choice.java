package io.fizeau.results.choose;

import io.fizeau.results.choose.MeasuredLink.LinkMatch;
import io.fizeau.results.document.Answer;
import io.fizeau.results.document.Answer.Records;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Fields;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.run.RowKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The answer to a user's needs.
 *
 * @param needs what was asked.
 * @param machine that the runs were made on.
 * @param candidates those that meet first, ranked by what is left of the limits; then those of which it cannot be told; then those that
 *     fail.
 * @param compressed what compression brings for the data that was asked for, by the transports that were measured with it.
 * @param used the runs that were read, by name.
 * @param nextRun the command that would answer what cannot be told; empty if there is nothing to ask.
 */
public record Choice(
        Requirements needs,
        String machine,
        List<Candidate> candidates,
        List<Compressed> compressed,
        List<String> used,
        String nextRun)
        implements Answer {
    private static final String CSV_HEADER = "transport,variant,regime,verdict,why,notes,run,benchmark,"
            + "message_bytes,rate,impair,forks,limit,limit_ns,median_ns,low_ns,high_ns,worst_ns,forks_within,"
            + "forks_beyond,forks_unknown,headroom,rate_headroom,basis";

    /** {@return whether at least one transport meets the needs} */
    public boolean isMet() {
        return candidates.stream().anyMatch(candidate -> candidate.verdict() == ChoiceVerdict.MEETS);
    }

    @Override
    public Document document(final boolean isShort) {
        return ChoiceDocument.of(this);
    }

    @Override
    public Fields data() {
        final Fields limits = new Fields();
        needs.limits().forEach(limit -> limits.with(limit.point(), limit.limitNs()));
        return new Fields()
                .with("schema", "fizeau.choice/1")
                .with(
                        "needs",
                        new Fields()
                                .with("ratePerSecond", needs.ratePerSecond().orElse(Double.NaN))
                                .with("sizeBytes", needs.sizeBytes())
                                .with("rttNs", needs.rttNs())
                                .with("loss", needs.loss())
                                .with("bandwidthMbit", needs.bandwidthMbit())
                                .with("data", needs.data())
                                .with("limitsNs", limits)
                                .with("guarantees", needs.guarantees()))
                .with("machine", machine)
                .with("runs", used)
                .with("transports", candidates.stream().map(Choice::data).toList())
                .with("compression", compressed.stream().map(this::data).toList())
                .with("nextRun", nextRun);
    }

    private Fields data(final Compressed layers) {
        return new Fields()
                .with("transport", layers.spec())
                .with("ratio", layers.ratio())
                .with("breakEvenMbit", layers.breakEvenMbit())
                .with("gain", layers.gain(needs.bandwidthMbit()));
    }

    private static Fields data(final Candidate candidate) {
        final Fields fields = new Fields()
                .with("transport", candidate.spec())
                .with("variant", candidate.variant())
                .with("regime", candidate.regime())
                .with("verdict", candidate.verdict().name())
                .with("why", candidate.why())
                .with("notes", candidate.notes())
                .with("headroom", candidate.headroom())
                .with("rateHeadroom", candidate.rateHeadroom());
        candidate
                .evidence()
                .ifPresent(evidence -> fields.with(
                        "evidence",
                        new Fields()
                                .with("run", evidence.run())
                                .with("commit", evidence.commit())
                                .with("benchmark", evidence.row().benchmark())
                                .with("params", evidence.row().params())
                                .with("impair", evidence.linkText())
                                .with("forks", evidence.forks())
                                .with("lostShare", evidence.lostShare())
                                .with(
                                        "limits",
                                        evidence.readings().stream()
                                                .map(Choice::data)
                                                .toList())));
        return fields;
    }

    private static Fields data(final LimitReading reading) {
        return new Fields()
                .with("limit", reading.limit().point())
                .with("basis", Basis.RAW.label())
                .with("limitNs", reading.limit().limitNs())
                .with("medianNs", reading.value().median())
                .with("minNs", reading.value().min())
                .with("maxNs", reading.value().max())
                .with("worstNs", reading.worstNs())
                .with("isBound", reading.isBound())
                .with("forksWithin", reading.within())
                .with("forksBeyond", reading.beyond())
                .with("forksUnknown", reading.unknown())
                .with("headroom", reading.headroom());
    }

    /** One record for each transport and limit, or one for a transport without limits. */
    @Override
    public Records records() {
        final List<Fields> records = new ArrayList<>();
        for (final Candidate candidate : candidates) {
            final List<LimitReading> readings =
                    candidate.evidence().map(Evidence::readings).orElse(List.of());
            if (readings.isEmpty()) {
                records.add(record(candidate));
            }
            readings.forEach(reading -> records.add(record(candidate)
                    .with(data(reading).columns())
                    .with("low_ns", reading.value().min())
                    .with("high_ns", reading.value().max())));
        }
        return new Records(CSV_HEADER, records);
    }

    private static Fields record(final Candidate candidate) {
        final Fields fields = data(candidate).columns();
        candidate
                .evidence()
                .ifPresent(evidence -> fields.with("run", evidence.run())
                        .with("benchmark", evidence.row().simpleName())
                        .with("message_bytes", evidence.sizeBytes())
                        .with("rate", evidence.ratePerSecond())
                        .with("impair", evidence.linkText())
                        .with("forks", evidence.forks()));
        return fields;
    }

    /**
     * A transport that could be chosen.
     *
     * @param spec its spec string.
     * @param variant the TCP that it ran over where a row pins one, such as {@code cubic 200ms}; else empty.
     * @param regime spinning or blocking.
     * @param verdict of it.
     * @param evidence the row that decided, or came nearest; empty if there is none.
     * @param rateHeadroom how much more than the needed rate it took with all limits kept, as a share of the needed rate; NaN if no rate is
     *     needed or it does not meet.
     * @param why it fails or cannot be told; empty where it meets.
     * @param notes what stood in for what was asked, and what else a reader should know.
     */
    public record Candidate(
            String spec,
            String variant,
            String regime,
            ChoiceVerdict verdict,
            Optional<Evidence> evidence,
            double rateHeadroom,
            String why,
            List<String> notes) {
        /** {@return what is left of the limit that is nearest, as a share of it; NaN if there is none} */
        public double headroom() {
            return evidence.flatMap(Evidence::tightest)
                    .map(LimitReading::headroom)
                    .orElse(Double.NaN);
        }

        /** {@return its name with the variant} */
        public String title() {
            return variant.isEmpty() ? spec : spec + " (" + variant + ")";
        }
    }

    /** What can be said of a transport and a user's needs. */
    public enum ChoiceVerdict {
        /** It was measured under these conditions, or worse ones, and kept to every limit in every fork. */
        MEETS,
        /** Nothing that was measured decides it. */
        CANNOT_TELL,
        /** It does not promise what is needed, or missed a limit in every fork. */
        FAILS;

        /** {@return as a person reads it} */
        String text() {
            return name().replace('_', ' ');
        }
    }

    /**
     * A row of a run, read against a user's needs.
     *
     * @param run the name of its folder or file.
     * @param startedAt of the run, ISO 8601, UTC.
     * @param commit that it was built from.
     * @param row the benchmark and its parameters.
     * @param sizeBytes of its messages.
     * @param ratePerSecond that was offered; NaN for one message at a time.
     * @param link how its network relates to the one asked for.
     * @param linkText its network.
     * @param forks how many there are.
     * @param readings of the limits, in their order.
     * @param lostShare of the messages, over all forks.
     * @param verdict by this row alone: all limits kept in all forks, or one missed in all, or neither.
     * @param isRateMissed the offered rate was not taken in any fork.
     * @param isUnusable an invalid row decides nothing, nor does one of too few forks.
     * @param why what decided it, or why it decides nothing.
     * @param warmUpWarning present if forks were measured before they had settled.
     */
    public record Evidence(
            String run,
            String startedAt,
            String commit,
            RowKey row,
            int sizeBytes,
            double ratePerSecond,
            LinkMatch link,
            String linkText,
            int forks,
            List<LimitReading> readings,
            double lostShare,
            ChoiceVerdict verdict,
            boolean isRateMissed,
            boolean isUnusable,
            String why,
            Optional<String> warmUpWarning) {
        /** {@return the limit that it comes nearest to, or misses by most; empty without limits, and where
         * the rate was missed or the row is of no use} */
        public Optional<LimitReading> tightest() {
            return isRateMissed || isUnusable
                    ? Optional.empty()
                    : readings.stream()
                            .filter(reading -> Double.isFinite(reading.worstNs()) || reading.isBound())
                            .reduce((a, b) -> b.headroom() < a.headroom() ? b : a);
        }

        boolean isDecided() {
            return verdict != ChoiceVerdict.CANNOT_TELL;
        }

        boolean meets() {
            return verdict == ChoiceVerdict.MEETS;
        }

        boolean fails() {
            return verdict == ChoiceVerdict.FAILS;
        }
    }
}
