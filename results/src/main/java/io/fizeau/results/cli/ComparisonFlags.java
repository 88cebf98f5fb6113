package io.fizeau.results.cli;

import io.fizeau.results.compare.ComparisonOptions;
import io.fizeau.results.compare.RegressionGate;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options for verdicts and the regression gate, shared by {@code show} and {@code compare}. */
final class ComparisonFlags {
    @Option(
            names = "--metric",
            paramLabel = "ID",
            description = "a metric to compare, such as p99.9; repeatable (default: the primary metrics of each suite)")
    private List<String> metrics = new ArrayList<>();

    @Option(
            names = "--threshold",
            paramLabel = "FRACTION",
            converter = FractionConverter.class,
            description = "the equivalence margin, such as 2%% (default: each metric's own margin)")
    private @Nullable Double threshold;

    @Option(
            names = "--fail-on-regression",
            description = "exit with 1 if a metric is worse than its baseline, and with 3 if a metric has no verdict")
    private boolean isGated;

    @Option(
            names = "--allow-undecided",
            description =
                    "with --fail-on-regression: list the comparisons without a verdict, but exclude them from the exit status")
    private boolean isUndecidedAllowed;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    boolean isGated() {
        return isGated;
    }

    ComparisonOptions options() {
        OptionRules.rejectUnless(spec, isGated, "--fail-on-regression", "--allow-undecided");
        return new ComparisonOptions(
                metrics, threshold == null ? OptionalDouble.empty() : OptionalDouble.of(threshold));
    }

    /** Prints the gate's result to the error output if the gate was requested, and returns the exit status. */
    int applyGate(final Supplier<RegressionGate> gateSupplier) {
        if (!isGated) {
            return ExitStatus.OK;
        }
        final RegressionGate gate = isUndecidedAllowed ? gateSupplier.get().allowingUndecided() : gateSupplier.get();
        gate.lines().forEach(line -> ConsoleMessages.print(spec.commandLine().getErr(), line));
        return ExitStatus.of(gate);
    }
}
