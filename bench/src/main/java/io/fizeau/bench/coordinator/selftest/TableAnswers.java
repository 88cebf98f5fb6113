package io.fizeau.bench.coordinator.selftest;

import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Checks the findings that the results module reports for the run of an experiment. Stateless. */
final class TableAnswers {
    private TableAnswers() {}

    /**
     * Checks that a row of the run is invalid for the expected reason.
     *
     * @param what distinguishes the runs of an experiment.
     * @param note is added to the outcome; may be empty.
     */
    static Outcome invalid(
            final String experiment,
            final String what,
            final ResultsTable table,
            final FindingKind expected,
            final String note) {
        // SelfTests skip the TCK, which invalidates every row.
        final List<Finding> reasons = table.findings()
                .filter(finding -> finding.invalidates() && finding.kind() != FindingKind.TCK_NOT_RUN)
                .toList();
        final boolean isFound = reasons.stream().anyMatch(reason -> reason.kind() == expected);
        final String answer = "INVALID, \"" + expected.label() + '"';
        return Outcome.answer(
                experiment,
                what,
                answer,
                isFound ? answer : reasons.isEmpty() ? "no such reason" : "INVALID, other reasons",
                isFound,
                (note.isEmpty() ? "" : note + "; ")
                        + (reasons.isEmpty()
                                ? "the table names no reason"
                                : String.join(
                                        "; ",
                                        reasons.stream().map(Finding::text).toList())));
    }

    /** The result table of an experiment's run. Immutable. */
    record ResultsTable(Run run) {
        static ResultsTable of(final Path folder) {
            return new ResultsTable(RunReader.read(folder));
        }

        private Stream<Finding> findings() {
            return run.rows().stream().flatMap(row -> Validity.of(run, row).findings().stream());
        }

        /** Returns the warnings about noise. */
        List<String> noise() {
            return findings()
                    .filter(finding -> finding.kind().group() == FindingKind.Group.NOISE)
                    .map(Finding::text)
                    .toList();
        }

        /** {@return whether the table has a latency of any row of an open loop} */
        public boolean claimsLatency() {
            return run.rows().stream()
                    .filter(OpenLoopMetrics::isOpenLoop)
                    .anyMatch(row -> Stream.of(Metrics.P50, Metrics.P99, Metrics.P999, Metrics.MAX)
                            .anyMatch(metric -> MetricValue.of(row, metric).isPresent()));
        }
    }
}
