package io.fizeau.results.cli;

import io.fizeau.results.compare.ComparisonSide;
import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.compare.RunComparisons;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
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

/** Compares two runs, or several of each side. */
@Command(
        name = "compare",
        description = {
            "Compares two runs: run folders, or JMH JSON files of any project.",
            "A verdict needs interleaved runs, or at least two sessions per side. To compare the variants of one run, use show."
        },
        footer = {
            "",
            "Exit status: 0; 2 for input that cannot be read or compared. With --fail-on-regression: 1 for a regression;"
                    + " 3 if the gate is undecided."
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
            description = "the run to compare with the baseline, in the same forms")
    private String candidate = "";

    @Option(
            names = "--more-base",
            paramLabel = "RUN",
            description = "another session of the baseline; may be given several times")
    private List<String> moreBase = new ArrayList<>();

    @Option(
            names = "--more-candidate",
            paramLabel = "RUN",
            description = "another session of the candidate; may be given several times")
    private List<String> moreCandidate = new ArrayList<>();

    @Mixin
    private ComparisonFlags comparisonFlags = new ComparisonFlags();

    @Mixin
    private FormatOption output = new FormatOption();

    @Option(names = "--all", description = "show all lines as text, also those that do not fit on a screen")
    private boolean isAll;

    @Option(
            names = "--force",
            description =
                    "compare also across topologies, and where a parameter has one value in the baseline and another"
                            + " in the candidate")
    private boolean isForced;

    @Mixin
    private ReportOptions report = new ReportOptions();

    @Mixin
    private RunsDirectoryOption runs = new RunsDirectoryOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        OptionRules.require(spec, report.isHtml(), "--html", "--out", "--open");
        if (report.isHtml()) {
            OptionRules.exclude(spec, "--html", "--format", "--all");
        }
        final List<String> readErrors = new ArrayList<>();
        final ComparisonSide baseSide = readSide(base, moreBase, readErrors);
        final ComparisonSide candidateSide = readSide(candidate, moreCandidate, readErrors);
        if (comparisonFlags.isGated()
                && Stream.of(baseSide, candidateSide)
                        .flatMap(side -> side.sessions().stream())
                        .anyMatch(run -> run.manifest().sweep().isPresent())) {
            throw new ResultsException(
                    "--fail-on-regression does not apply to a sweep, whose sustainable rate has no confidence interval: gate on 'fizeau run --suites openloop,throughput'");
        }
        final RunComparison comparison =
                RunComparisons.of(baseSide, candidateSide, comparisonFlags.options(), isForced);
        final List<String> problems = new ArrayList<>(readErrors);
        if (report.isHtml()) {
            problems.addAll(report.writeComparison(comparison));
        } else {
            output.print(comparison, !isAll);
            problems.addAll(comparison.problems());
        }
        ConsoleMessages.printProblems(spec.commandLine().getErr(), problems);
        final int gateStatus = comparisonFlags.applyGate(comparison::gate);
        return problems.isEmpty() ? gateStatus : ExitStatus.BAD_INPUT;
    }

    /** Reads the sessions of one side. Unreadable sessions are reported and skipped; at least one must be readable. */
    private ComparisonSide readSide(final String first, final List<String> additional, final List<String> readErrors) {
        final List<Run> sessions = new ArrayList<>();
        final List<String> sideErrors = new ArrayList<>();
        Stream.concat(Stream.of(first), additional.stream()).forEach(name -> {
            try {
                sessions.add(runs.read(name));
            } catch (final ResultsException e) {
                sideErrors.add(String.valueOf(e.getMessage()));
            }
        });
        if (sessions.isEmpty()) {
            ConsoleMessages.printProblems(spec.commandLine().getErr(), readErrors);
            ConsoleMessages.printProblems(spec.commandLine().getErr(), sideErrors.subList(1, sideErrors.size()));
            throw new ResultsException(sideErrors.get(0));
        }
        readErrors.addAll(sideErrors);
        return new ComparisonSide(sessions.get(0).name(), sessions);
    }
}
