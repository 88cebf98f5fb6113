package io.fizeau.results.cli;

import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.compare.RunComparison.Side;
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
                            + RunChoice.LATEST + "'")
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
    private ComparisonFlags comparing = new ComparisonFlags();

    @Mixin
    private AnswerOutput output = new AnswerOutput();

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
    private RunsFolder runs = new RunsFolder();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        OptionRules.require(spec, report.isHtml(), "--html", "--out", "--open");
        if (report.isHtml()) {
            OptionRules.exclude(spec, "--html", "--format", "--all");
        }
        final List<String> unread = new ArrayList<>();
        final Side ofBase = side(base, moreBase, unread);
        final Side ofCandidate = side(candidate, moreCandidate, unread);
        if (comparing.isGated()
                && Stream.of(ofBase, ofCandidate)
                        .flatMap(side -> side.sessions().stream())
                        .anyMatch(run -> run.manifest().sweep().isPresent())) {
            throw new ResultsException(
                    "--fail-on-regression does not apply to a sweep, whose sustainable rate has no confidence interval: gate on 'fizeau run --suites openloop,throughput'");
        }
        final RunComparison comparison = RunComparisons.of(ofBase, ofCandidate, comparing.options(), isForced);
        final List<String> wrong = new ArrayList<>(unread);
        if (report.isHtml()) {
            wrong.addAll(report.writeComparison(comparison));
        } else {
            output.print(comparison, !isAll);
            wrong.addAll(comparison.problems());
        }
        ProblemLines.problems(spec.commandLine().getErr(), wrong);
        final int gateStatus = comparing.applyGate(comparison::gate);
        return wrong.isEmpty() ? gateStatus : ExitStatus.BAD_INPUT;
    }

    /** A session that cannot be read is named, and the others of its side are compared; a side needs one. */
    private Side side(final String first, final List<String> more, final List<String> unread) {
        final List<Run> sessions = new ArrayList<>();
        final List<String> broken = new ArrayList<>();
        Stream.concat(Stream.of(first), more.stream()).forEach(given -> {
            try {
                sessions.add(runs.read(given));
            } catch (final ResultsException e) {
                broken.add(String.valueOf(e.getMessage()));
            }
        });
        if (sessions.isEmpty()) {
            ProblemLines.problems(spec.commandLine().getErr(), unread);
            ProblemLines.problems(spec.commandLine().getErr(), broken.subList(1, broken.size()));
            throw new ResultsException(broken.get(0));
        }
        unread.addAll(broken);
        return new Side(sessions.get(0).name(), sessions);
    }
}
