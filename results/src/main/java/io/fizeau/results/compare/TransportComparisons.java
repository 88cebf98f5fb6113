package io.fizeau.results.compare;

import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.ForkMetric;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.Measures;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.stats.HolmCorrection;
import io.fizeau.results.stats.PairedRatio;
import io.fizeau.results.suite.Suites;
import io.fizeau.results.validity.Validity;
import io.fizeau.results.validity.Validity.ValidityRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the transports of a run, each with the reference of its group: by the median of the closed round trip, and by the p99 of
 * the open loop. A group is what can be compared at all: the same parameters apart from the transport, and the same regime, because
 * a blocked thread costs a wake-up that a spinning one does not.
 *
 * <p>The reference is {@code tcp-nio} itself; where a group has none, {@code tcp-nio} with options (the first that ran), then
 * {@code tcp-blocking} in the same way. The harness's own floor is no competitor and is left out.
 *
 * <p>The family for Holm's correction is all comparisons of the run that may get a verdict. Stateless.
 */
public final class TransportComparisons {
    /** The end of the name of the benchmark that is compared. */
    public static final String BENCHMARK = "RoundTripBenchmark.closed";

    private static final ForkMetric MEDIAN = new Percentile(Percentile.CLOSED, "p50");
    private static final ForkMetric UNDER_LOAD =
            new Percentile("response", "p99").where(OpenLoopMetrics::isRateReached);

    private TransportComparisons() {}

    /**
     * Compares all rows of closed round trips and of the open loop.
     *
     * @param run any run.
     * @param rules what makes a row invalid.
     * @return a comparison for each row that has a reference, in the order of the rows.
     */
    public static Map<RowKey, Comparison> of(final Run run, final List<ValidityRule> rules) {
        final List<Comparison> undecided = new ArrayList<>();
        for (final List<Row> group : groups(run)) {
            final Basis basis = basis(group);
            reference(run, group)
                    .ifPresent(reference -> group.forEach(row -> undecided.add(compare(row, reference, basis))));
        }
        final Set<RowKey> valid = run.rows().stream()
                .filter(row -> Validity.of(run, row, rules).isValid())
                .map(Row::key)
                .collect(Collectors.toSet());
        final double[] pValues = undecided.stream()
                .mapToDouble(c -> mayGetVerdict(valid, c) ? c.ratio().pValue() : Double.NaN)
                .toArray();
        final double[] adjusted = HolmCorrection.adjust(pValues);
        final int family =
                (int) Arrays.stream(pValues).filter(p -> !Double.isNaN(p)).count();
        final Map<RowKey, Comparison> decided = new LinkedHashMap<>();
        for (int i = 0; i < adjusted.length; i++) {
            final Comparison c = undecided.get(i);
            decided.put(
                    c.row(),
                    new Comparison(
                            c.row(),
                            c.reference(),
                            c.basis(),
                            c.isUncertain(),
                            c.ratio(),
                            family,
                            adjusted[i],
                            verdict(run, valid, c, adjusted[i])));
        }
        return decided;
    }

    /** {@return whether a row is compared by its median, and not by its p99 under load} */
    public static boolean isClosed(final RowKey key) {
        return key.benchmark().endsWith(BENCHMARK);
    }

    /** Returns the compared latency in nanoseconds: the p50 of a closed loop, or the p99 of an open loop on the given basis. */
    public static ForkMetric metric(final Row row, final Basis basis) {
        if (basis == Basis.CORRECTED) {
            return Measures.find(row, Measures.CORRECTED_P99)
                    .orElse(Measures.NOTHING)
                    .ofFork();
        }
        return isClosed(row.key()) ? MEDIAN : UNDER_LOAD;
    }

    /** Returns one basis for a whole group: corrected only if every row with a latency has a point value. */
    private static Basis basis(final List<Row> group) {
        final List<Row> underLoad = group.stream()
                .filter(row -> ForkMetrics.over(row, UNDER_LOAD).isPresent())
                .toList();
        return !underLoad.isEmpty()
                        && underLoad.stream()
                                .allMatch(row -> Measures.find(row, Measures.CORRECTED_P99)
                                        .isPresent())
                ? Basis.CORRECTED
                : Basis.RAW;
    }

    private static Collection<List<Row>> groups(final Run run) {
        final Map<Map<String, String>, List<Row>> groups = new LinkedHashMap<>();
        for (final Row row : run.rows()) {
            final Optional<TransportEntry> transport = run.transport(row.key());
            if ((isClosed(row.key()) || Suites.OPEN_LOOP.holds(row.key().benchmark()))
                    && transport.map(TransportEntry::competes).orElse(false)) {
                final Map<String, String> group = new TreeMap<>(row.key().params());
                group.put("transport", transport.get().regime());
                group.put("", row.key().benchmark()); // the name of no parameter
                groups.computeIfAbsent(group, key -> new ArrayList<>()).add(row);
            }
        }
        return groups.values();
    }

    private static Optional<Row> reference(final Run run, final List<Row> group) {
        final Stream<Predicate<TransportEntry>> preferences = Stream.of("tcp-nio", "tcp-blocking")
                .flatMap(name ->
                        Stream.of(t -> t.spec().equals(name), t -> t.name().equals(name)));
        return preferences
                .flatMap(preferred -> group.stream()
                        .filter(row ->
                                run.transport(row.key()).filter(preferred).isPresent())
                        .limit(1))
                .findFirst();
    }

    private static Comparison compare(final Row row, final Row reference, final Basis basis) {
        final double[][] values = ForkMetrics.byRound(reference, metric(reference, basis), row, metric(row, basis));
        return new Comparison(
                row.key(),
                reference.key(),
                basis,
                Stream.of(row, reference)
                                .anyMatch(side -> ForkMetrics.over(side, metric(side, basis))
                                        .isMedianUncertain())
                        || Stream.of(row, reference)
                                .allMatch(side -> metric(side, basis).isMedianCensored(side.okForks())),
                PairedRatio.of(values[0], values[1]),
                0,
                Double.NaN,
                row.equals(reference) ? Verdict.REFERENCE : Verdict.NO_VERDICT);
    }

    private static boolean mayGetVerdict(final Set<RowKey> valid, final Comparison c) {
        return c.verdict() != Verdict.REFERENCE
                && !c.isUncertain()
                && c.ratio().pairs() >= Verdict.MIN_PAIRS
                && valid.contains(c.row())
                && valid.contains(c.reference());
    }

    private static Verdict verdict(final Run run, final Set<RowKey> valid, final Comparison c, final double holmP) {
        if (!valid.contains(c.row())) {
            return Verdict.INVALID;
        }
        if (!mayGetVerdict(valid, c)) {
            return c.verdict();
        }
        final Verdict verdict = Verdict.of(c.ratio(), holmP, Verdict.EQUIVALENCE_MARGIN);
        return verdict == Verdict.EQUIVALENT && hasUncertainFork(run, c) ? Verdict.INCONCLUSIVE : verdict;
    }

    private static boolean hasUncertainFork(final Run run, final Comparison c) {
        return Stream.of(c.row(), c.reference())
                .flatMap(key -> run.row(key).stream())
                .anyMatch(row -> row.okForks().stream().anyMatch(metric(row, c.basis())::isUncertain));
    }

    /**
     * One row beside the reference of its group.
     *
     * @param row the row.
     * @param reference the row it is compared with; itself for the reference.
     * @param basis of both sides.
     * @param isUncertain whether the median of either side is uncertain or both are censored, which rules out a verdict.
     * @param ratio row over reference, of the median round trip or of the p99 under load.
     * @param family how many comparisons Holm's correction took together.
     * @param holmP the p-value of the paired t test after Holm's correction; NaN where there is no test.
     * @param verdict what may be said.
     */
    public record Comparison(
            RowKey row,
            RowKey reference,
            Basis basis,
            boolean isUncertain,
            PairedRatio ratio,
            int family,
            double holmP,
            Verdict verdict) {
        /** {@return the smallest relative difference that would probably be found, corrected for the other comparisons} */
        public double detectableEffect() {
            return ratio.detectableEffect(family);
        }
    }
}
