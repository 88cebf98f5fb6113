package io.fizeau.results.choose;

import io.fizeau.results.document.Document;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A transport in one configuration, with its assessment.
 *
 * @param evidence the row that determined the verdict, or the closest one.
 * @param maxRatePerSecond the highest rate at which the other requirements were met; NaN if there is none.
 */
record TransportCandidate(
        TransportVariant subject,
        String qualifiers,
        CandidateAssessment assessment,
        Optional<RowEvidence> evidence,
        double maxRatePerSecond) {
    /** Puts the best candidate first. */
    static final Comparator<TransportCandidate> RANKING = Comparator.comparing(TransportCandidate::verdict)
            .thenComparingDouble(candidate -> -candidate.margin())
            .thenComparingDouble(candidate -> -candidate.maxRatePerSecond())
            .thenComparing(TransportCandidate::name);

    /**
     * Orders rows by load. The first of the harder scenarios, and the last of the easier scenarios, is closest to the
     * required scenario.
     */
    private static final Comparator<RowEvidence> BY_LOAD = Comparator.comparingDouble(RowEvidence::ratePerSecond)
            .thenComparingDouble(row -> row.key().number("messageBytes"));

    /** Assesses a subject by its rows, which are ordered from newest to oldest. */
    static TransportCandidate of(
            final TransportVariant subject, final String qualifiers, final List<RowEvidence> rows) {
        final Map<String, RowEvidence> newestByScenario = new LinkedHashMap<>();
        rows.stream().filter(RowEvidence::isUsable).forEach(row -> newestByScenario.putIfAbsent(row.scenario(), row));
        final List<RowEvidence> usableRows = List.copyOf(newestByScenario.values());
        final Optional<RowEvidence> sameScenarioRow = usableRows.stream()
                .filter(row -> row.difficulty() == RelativeDifficulty.SAME)
                .findFirst();
        final Optional<RowEvidence> passedHarderRow =
                closest(usableRows, RelativeDifficulty.HARDER, AssessmentVerdict.MEETS, BY_LOAD);
        final Optional<RowEvidence> failedEasierRow =
                closest(usableRows, RelativeDifficulty.EASIER, AssessmentVerdict.FAILS, BY_LOAD.reversed());
        if (sameScenarioRow.isEmpty() && passedHarderRow.isPresent() && failedEasierRow.isPresent()) {
            final String detail = "failed at " + failedEasierRow.get().scenario() + " in "
                    + failedEasierRow.get().runName();
            return new TransportCandidate(
                    subject,
                    qualifiers,
                    new CandidateAssessment(AssessmentReason.ROWS_DISAGREE, detail),
                    passedHarderRow,
                    Double.NaN);
        }
        final Optional<RowEvidence> decisiveRow = sameScenarioRow
                .or(() -> passedHarderRow)
                .or(() -> failedEasierRow)
                .or(() -> rows.stream()
                        .filter(row -> isAtLeastAsHard(row.difficulty()))
                        .min(Comparator.comparing(RowEvidence::linkDifficulty).thenComparing(BY_LOAD))
                        .filter(row -> row.verdict() == AssessmentVerdict.UNKNOWN));
        final CandidateAssessment assessment =
                decisiveRow.map(RowEvidence::assessment).orElseGet(() -> notMeasured(rows));
        final double maxRate = usableRows.stream()
                .filter(row ->
                        assessment.verdict() == AssessmentVerdict.MEETS && row.verdict() == AssessmentVerdict.MEETS)
                .filter(row -> isAtLeastAsHard(row.difficulty()) && row.ratePerSecond() > 0)
                .mapToDouble(RowEvidence::ratePerSecond)
                .max()
                .orElse(Double.NaN);
        return new TransportCandidate(subject, qualifiers, assessment, decisiveRow, maxRate);
    }

    AssessmentVerdict verdict() {
        return assessment.verdict();
    }

    /** Returns the unused fraction of the tightest limit, or NaN if no limit was checked. */
    double margin() {
        return evidence.flatMap(RowEvidence::tightestCheck)
                .map(LimitCheck::margin)
                .orElse(Double.NaN);
    }

    String name() {
        return Document.joinNonEmpty(
                        ": ", subject.variantName(), subject.transport().spec())
                + (settings().isEmpty() ? "" : " (" + settings() + ')');
    }

    /** Returns the qualifiers, followed by the JVM options of a run without variants. */
    String settings() {
        return Document.joinNonEmpty(" ", qualifiers, String.join(" ", subject.jvmArgs()));
    }

    private static boolean isAtLeastAsHard(final RelativeDifficulty difficulty) {
        return difficulty == RelativeDifficulty.SAME || difficulty == RelativeDifficulty.HARDER;
    }

    private static Optional<RowEvidence> closest(
            final List<RowEvidence> rows,
            final RelativeDifficulty difficulty,
            final AssessmentVerdict verdict,
            final Comparator<RowEvidence> order) {
        return rows.stream()
                .filter(row -> row.difficulty() == difficulty && row.verdict() == verdict)
                .min(Comparator.comparing(RowEvidence::linkDifficulty).thenComparing(order));
    }

    private static CandidateAssessment notMeasured(final List<RowEvidence> rows) {
        return new CandidateAssessment(
                AssessmentReason.NOT_MEASURED,
                rows.stream()
                        .filter(row -> row.linkDifficulty() == RelativeDifficulty.SAME)
                        .max(BY_LOAD)
                        .map(row -> "highest measured load: " + row.scenario())
                        .orElse(""));
    }
}
