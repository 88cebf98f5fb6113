package io.fizeau.results.cli;

import io.fizeau.results.compare.ComparisonSide;
import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.compare.RunComparisons;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Compares a baseline run with a candidate run. Each side may consist of several runs of
 * the same build.
 */
@Command(
        name = "compare",
        description = {
            "Compares two runs: run folders, or JMH JSON files of any project.",
            "A verdict needs at least two separate runs each of baseline and candidate. To compare the variants of one run, use 'fizeau show'."
        },
        footer = {
            "",
            "Exit status: 0 on success, 2 for input that cannot be read or compared. With --fail-on-regression: 1 for a regression,"
                    + " 3 if the regression gate is undecided."
        },
        mixinStandardHelpOptions = true)
public final class CompareCommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "BASE",
            description =
                    "the baseline: a run folder or packed run, its name or label under --runs, a JMH JSON file, or '"
                            + RunResolver.LATEST + "'")
    private String base = "";

    @Parameters(
            index = "1",
            paramLabel = "CANDIDATE",
            description = "the run to compare with the baseline, specified in the same way as BASE")
    private String candidate = "";

    @Option(
            names = "--more-base",
            paramLabel = "RUN",
            description = "another run of the baseline; may be given several times")
    private List<String> additionalBaseRuns = new ArrayList<>();

    @Option(
            names = "--more-candidate",
            paramLabel = "RUN",
            description = "another run of the candidate; may be given several times")
    private List<String> additionalCandidateRuns = new ArrayList<>();

    @Mixin
    private ComparisonFlags comparisonFlags = new ComparisonFlags();

    @Mixin
    private FormatOption formatOption = new FormatOption();

    @Option(names = "--all", description = "show all lines of the table, including those that do not fit on a screen")
    private boolean showAll;

    @Option(
            names = "--force",
            description =
                    "compare even if the topologies differ, or if a parameter has different values in the baseline"
                            + " and the candidate")
    private boolean isForced;

    @Mixin
    private ReportOptions reportOptions = new ReportOptions();

    @Mixin
    private RunsDirectoryOption runs = new RunsDirectoryOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        OptionRules.rejectUnless(spec, reportOptions.isHtml(), "--html", "--out", "--open");
        if (reportOptions.isHtml()) {
            OptionRules.exclude(spec, "--html", "--format", "--all");
        }
        final RunChecks checks = comparisonFlags.override(RunChecks.DEFAULT, null);
        final List<String> readErrors = new ArrayList<>();
        final ComparisonSide baseSide = readSide(base, additionalBaseRuns, readErrors);
        final ComparisonSide candidateSide = readSide(candidate, additionalCandidateRuns, readErrors);
        if (checks.failOnRegression()
                && Stream.of(baseSide, candidateSide)
                        .flatMap(side -> side.runs().stream())
                        .anyMatch(run -> run.manifest().sweep().isPresent())) {
            throw new ResultsException(
                    "--fail-on-regression does not apply to a sweep, whose sustainable rate has no confidence interval: gate on 'fizeau run --suites openloop,throughput'");
        }
        final RunComparison comparison = RunComparisons.of(baseSide, candidateSide, checks, isForced);
        final List<String> errors = new ArrayList<>(readErrors);
        if (reportOptions.isHtml()) {
            errors.addAll(reportOptions.writeComparison(comparison, checks));
        } else {
            formatOption.print(comparison, !showAll);
            errors.addAll(comparison.errors());
        }
        ConsoleMessages.printErrors(spec.commandLine().getErr(), errors);
        final int gateStatus = checks.failOnRegression()
                ? ExitStatus.of(
                        comparison.gate(),
                        line -> ConsoleMessages.print(spec.commandLine().getErr(), line))
                : ExitStatus.OK;
        return errors.isEmpty() ? gateStatus : ExitStatus.BAD_INPUT;
    }

    /** Reads the runs of one side. Unreadable runs are reported and skipped; at least one must be readable. */
    private ComparisonSide readSide(
            final String firstRun, final List<String> additionalRuns, final List<String> readErrors) {
        final List<Run> sideRuns = new ArrayList<>();
        final List<String> sideErrors = new ArrayList<>();
        Stream.concat(Stream.of(firstRun), additionalRuns.stream()).forEach(name -> {
            try {
                sideRuns.add(runs.read(name));
            } catch (final ResultsException e) {
                sideErrors.add(String.valueOf(e.getMessage()));
            }
        });
        if (sideRuns.isEmpty()) {
            ConsoleMessages.printErrors(spec.commandLine().getErr(), readErrors);
            ConsoleMessages.printErrors(spec.commandLine().getErr(), sideErrors.subList(1, sideErrors.size()));
            throw new ResultsException(sideErrors.get(0));
        }
        readErrors.addAll(sideErrors);
        return new ComparisonSide(sideRuns.get(0).name(), sideRuns);
    }
}
