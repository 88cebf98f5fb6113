package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.util.Collections;
import java.util.List;

/** The stored results of a known-answer experiment. */
record KnownAnswerRun(Run run) {
    Row onlyRow() {
        assertThat(run.rows()).hasSize(1);
        return run.rows().get(0);
    }

    /** Returns the only row that has a value for a parameter. */
    Row row(final String param, final String value) {
        final List<Row> rows = run.rows().stream()
                .filter(row -> row.key().param(param).equals(value))
                .toList();
        assertThat(rows).as(param + '=' + value).hasSize(1);
        return rows.get(0);
    }

    ForkResult onlyFork() {
        return onlyFork(onlyRow());
    }

    static ForkResult onlyFork(final Row row) {
        assertThat(row.forks()).hasSize(1);
        return row.forks().get(0);
    }

    /** Returns a secondary result of a fork, such as {@code messages:scheduled}, in its own unit. */
    static double metric(final ForkResult fork, final String label) {
        final double value = ForkMetrics.mergedSecondary(fork, label);
        assertThat(value).as(label).isNotNaN();
        return value;
    }

    /** Returns a percentile of a histogram log, such as {@code response}. */
    static double percentileNs(final ForkResult fork, final String latency, final double percentile) {
        assertThat(fork.latencies().log(latency).problem()).as(latency).isEmpty();
        return fork.latencies().samples(latency).percentile(percentile);
    }

    /** Returns the minimum score over the iterations. It is the best estimate of a time that noise can only increase. */
    static double minScore(final ForkResult fork) {
        return Collections.min(fork.primary().orElseThrow().iterations());
    }

    /** Asserts that the only row is invalid for a reason. */
    void assertInvalid(final FindingKind reason) {
        assertThat(Validity.of(run, onlyRow()).findings())
                .filteredOn(Finding::invalidates)
                .extracting(Finding::kind)
                .contains(reason);
    }
}
