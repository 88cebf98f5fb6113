package io.fizeau.results.cli;

import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunArgument;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.table.MultiRunTable;
import io.fizeau.results.table.RunTable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows several runs side by side, and compares the values of each side with those of the first. */
@Command(
        name = "compare",
        description = {
            "Compares runs, or JMH JSON files of any project. Shows each run's values and its own paired ratios side by side.",
            "Runs of one NAME form a side, and the first side is the baseline of the others. A verdict between sides needs at least two runs of each."
        },
        footer = {
            "",
            "Exit status: 0 on success, 2 for input that cannot be read or compared. With --fail-on-regression: 1 for a regression,"
                    + " 3 if the regression gate is undecided."
        },
        mixinStandardHelpOptions = true)
public final class CompareCommand implements Callable<Integer> {
    @Parameters(
            arity = "1..*",
            paramLabel = "[NAME=]RUN",
            description =
                    "a run folder or packed run, its name or label under --runs, a JMH JSON file, a directory of these, or '"
                            + RunResolver.LATEST + "'")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description =
                    "within each run, compare with this variant, transport, parameter value or JMH method (default: the run's baseline)")
    private String baseline = "";

    @Mixin
    private ComparisonFlags comparisonFlags = new ComparisonFlags();

    @Mixin
    private FormatOption formatOption = new FormatOption();

    @Option(names = "--all", description = "list every run, metric, confidence interval and difference")
    private boolean showAll;

    @Option(
            names = "--force",
            description = "compare the values of sides whose topologies, machines or parameter values differ")
    private boolean isForced;

    @Mixin
    private ReportOptions reportOptions = new ReportOptions();

    @Mixin
    private RunsDirectoryOption runsDirectory = new RunsDirectoryOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        OptionRules.rejectUnless(spec, reportOptions.isHtml(), "--html", "--out", "--open");
        if (reportOptions.isHtml()) {
            OptionRules.exclude(spec, "--html", "--format", "--all");
        }
        final RunChecks checks = comparisonFlags.override(RunChecks.DEFAULT, null);
        final PrintWriter err = spec.commandLine().getErr();
        final List<String> errors = new ArrayList<>();
        final List<Map.Entry<String, Run>> runs = read(errors);
        ConsoleMessages.printErrors(err, errors);
        final boolean comparesRows = runs.size() == 1 && !baseline.isEmpty() && !reportOptions.isHtml();
        // A program gets the same records for any number of runs.
        if (runs.size() < (formatOption.isRecords() || comparesRows ? 1 : 2)) {
            if (errors.isEmpty()) {
                throw new ResultsException(
                        "a comparison needs at least two runs, or --baseline for the rows of one; 'fizeau show' prints one");
            }
            return ExitStatus.BAD_INPUT;
        }
        final MultiRunEvaluation evaluation = MultiRunEvaluation.of(runs, baseline, checks, isForced);
        final List<String> problems;
        if (reportOptions.isHtml()) {
            problems = reportOptions.writeComparison(evaluation);
        } else {
            formatOption.print(
                    comparesRows && !formatOption.isRecords()
                            ? new RunTable(evaluation.runs().get(0).evaluation())
                            : new MultiRunTable(evaluation),
                    !showAll);
            problems = evaluation.errors();
            ConsoleMessages.printNotices(err, formatOption.isText() ? List.of() : evaluation.refusals());
        }
        ConsoleMessages.printErrors(err, problems);
        final int gateStatus = checks.failOnRegression()
                ? ExitStatus.of(evaluation.gate(), line -> ConsoleMessages.print(err, line))
                : ExitStatus.OK;
        return errors.isEmpty() && problems.isEmpty() ? gateStatus : ExitStatus.BAD_INPUT;
    }

    /** Returns each readable run with its given name, and adds an error for each other run. */
    private List<Map.Entry<String, Run>> read(final List<String> errors) {
        final List<Map.Entry<String, Run>> runs = new ArrayList<>();
        for (final RunArgument argument : runsDirectory.resolveAll(arguments)) {
            try {
                runs.add(Map.entry(argument.name(), runsDirectory.read(argument.location())));
            } catch (final ResultsException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        }
        return runs;
    }
}
