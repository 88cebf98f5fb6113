package io.fizeau.results.cli;

import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.Thresholds;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for verdicts and the regression gate, shared by {@code show} and {@code compare}. */
final class ComparisonFlags {
    @Option(
            names = "--metric",
            split = ",",
            paramLabel = "ID",
            description =
                    "the metrics to compare, such as p99.9, or COUNTER=higher|lower|ignore for a jar's @AuxCounters (default: those of the run, or else the primary metrics of each suite)")
    private List<String> metrics = new ArrayList<>();

    @Option(
            names = "--threshold",
            split = ",",
            paramLabel = "[PATTERN=]PERCENT",
            description =
                    "the regression that the gate tolerates or, without a gate, the equivalence margin, such as 2%%, or Parser=20%% for the benchmarks that match (default: that of the run, or else as in 'fizeau run')")
    private List<String> thresholds = new ArrayList<>();

    @Option(
            names = "--fail-on-regression",
            description =
                    "exit with 1 on a regression beyond --threshold or a failed fork, and with 3 unless such a regression is excluded")
    private @Nullable Boolean isGated;

    /** Returns the given checks, with the options of the command line in place of theirs. */
    RunChecks override(final RunChecks defaults, final @Nullable Boolean isStrict) {
        return new RunChecks(
                metrics.isEmpty() ? defaults.metrics() : metrics,
                thresholds.isEmpty() ? defaults.thresholds() : Thresholds.parse(thresholds),
                Objects.requireNonNullElse(isGated, defaults.failOnRegression()),
                Objects.requireNonNullElse(isStrict, defaults.strict()));
    }
}
