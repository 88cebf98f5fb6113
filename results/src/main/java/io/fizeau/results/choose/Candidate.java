package io.fizeau.results.choose;

import io.fizeau.results.choose.Assessment.Reason;
import io.fizeau.results.choose.Assessment.Verdict;
import io.fizeau.results.document.Document;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.run.Variant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A transport in one configuration, with its assessment.
 *
 * @param evidence the row that decided or came closest.
 * @param maxRatePerSecond the highest rate at which the other requirements were met; NaN if there is none.
 */
record Candidate(
        Subject subject,
        String qualifiers,
        Assessment assessment,
        Optional<Evidence> evidence,
        double maxRatePerSecond) {
    /** Puts the best candidate first. */
    static final Comparator<Candidate> RANKING = Comparator.comparing(Candidate::verdict)
            .thenComparingDouble(candidate -> -candidate.margin())
            .thenComparingDouble(candidate -> -candidate.maxRatePerSecond())
            .thenComparing(Candidate::name);

    /** Among harder scenarios, the first is closest to the required one; among easier ones, the last. */
    private static final Comparator<Evidence> LOAD = Comparator.comparingDouble(Evidence::ratePerSecond)
            .thenComparingDouble(row -> row.key().number("messageBytes"));

    /**
     * A transport and its variant, as the newest run describes them.
     *
     * @param variant empty if the transport ran with the default build and JVM.
     * @param plugins those of a run without variants.
     * @param jvmArgs the JVM options of a run without variants.
     */
    record Subject(TransportEntry transport, Optional<Variant> variant, List<String> plugins, List<String> jvmArgs) {
        String variantName() {
            return variant.map(Variant::name).orElse("");
        }
    }

    /** Assesses a subject by its rows, which are ordered from newest to oldest. */
    static Candidate of(final Subject subject, final String qualifiers, final List<Evidence> rows) {
        final Map<String, Evidence> newest = new LinkedHashMap<>();
        rows.stream().filter(Evidence::isUsable).forEach(row -> newest.putIfAbsent(row.scenario(), row));
        final List<Evidence> usable = List.copyOf(newest.values());
        final Optional<Evidence> same =
                usable.stream().filter(row -> row.demand() == Demand.SAME).findFirst();
        final Optional<Evidence> harder = closest(usable, Demand.HARDER, Verdict.MEETS, LOAD);
        final Optional<Evidence> easier = closest(usable, Demand.EASIER, Verdict.FAILS, LOAD.reversed());
        if (same.isEmpty() && harder.isPresent() && easier.isPresent()) {
            final String detail = "failed at " + easier.get().scenario() + " in "
                    + easier.get().run();
            return new Candidate(subject, qualifiers, new Assessment(Reason.ROWS_DISAGREE, detail), harder, Double.NaN);
        }
        final Optional<Evidence> decisive = same.or(() -> harder)
                .or(() -> easier)
                .or(() -> rows.stream()
                        .filter(row -> isAtLeastAsHard(row.demand()))
                        .min(Comparator.comparing(Evidence::link).thenComparing(LOAD))
                        .filter(row -> row.verdict() == Verdict.UNKNOWN));
        final Assessment assessment = decisive.map(Evidence::assessment).orElseGet(() -> notMeasured(rows));
        final double maxRate = usable.stream()
                .filter(row -> assessment.verdict() == Verdict.MEETS && row.verdict() == Verdict.MEETS)
                .filter(row -> isAtLeastAsHard(row.demand()) && row.ratePerSecond() > 0)
                .mapToDouble(Evidence::ratePerSecond)
                .max()
                .orElse(Double.NaN);
        return new Candidate(subject, qualifiers, assessment, decisive, maxRate);
    }

    Verdict verdict() {
        return assessment.verdict();
    }

    /** Returns the unused fraction of the tightest limit, or NaN if no limit was checked. */
    double margin() {
        return evidence.flatMap(Evidence::tightest).map(LimitCheck::margin).orElse(Double.NaN);
    }

    String name() {
        return Document.joined(": ", subject.variantName(), subject.transport().spec())
                + (settings().isEmpty() ? "" : " (" + settings() + ')');
    }

    /** Returns the qualifiers, followed by the JVM options of a run without variants. */
    String settings() {
        return Document.joined(" ", qualifiers, String.join(" ", subject.jvmArgs()));
    }

    private static boolean isAtLeastAsHard(final Demand demand) {
        return demand == Demand.SAME || demand == Demand.HARDER;
    }

    private static Optional<Evidence> closest(
            final List<Evidence> rows, final Demand demand, final Verdict verdict, final Comparator<Evidence> order) {
        return rows.stream()
                .filter(row -> row.demand() == demand && row.verdict() == verdict)
                .min(Comparator.comparing(Evidence::link).thenComparing(order));
    }

    private static Assessment notMeasured(final List<Evidence> rows) {
        return new Assessment(
                Reason.NOT_MEASURED,
                rows.stream()
                        .filter(row -> row.link() == Demand.SAME)
                        .max(LOAD)
                        .map(row -> "highest measured load: " + row.scenario())
                        .orElse(""));
    }
}
