package io.fizeau.results.cli;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.report.RunReport;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunParts;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.table.RowDetails;
import io.fizeau.results.table.RunTable;
import io.fizeau.results.table.SloTable;
import io.fizeau.results.table.SweepTable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the results of a run, or writes its report. */
@Command(
        name = "show",
        description = {
            "Shows the results of a run, or of a JMH JSON file of any project.",
            "It applies the run's own --metric, --threshold, --fail-on-regression and --strict, unless you override them.",
            "It merges the parts of a run with --slurm or --part, and shows their progress."
        },
        footer = {
            "",
            "Exit status: 0 on success; 1 for a regression or a failed fork, or with --progress until all parts are complete; 2 for bad input or an"
                    + " incomplete report; 3 if the regression gate is undecided, or with --strict if a row is invalid.",
            "With --slo: 0 if in every scenario a transport meets the requirements; 1 if in one scenario all fail; otherwise 3."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class ShowCommand implements Callable<Integer> {
    private static final String[] COMPARISON_OPTIONS = {"--baseline", "--metric", "--threshold", "--fail-on-regression"
    };

    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "a run folder or packed run, its name or label under --runs, a JMH JSON file, or '"
                    + RunResolver.LATEST + "' (the default)")
    private String runArgument = RunResolver.LATEST;

    @Mixin
    private RunsDirectoryOption runsDirectory = new RunsDirectoryOption();

    @Mixin
    private FormatOption formatOption = new FormatOption();

    @Option(names = "--full", description = "show all columns and footnotes, the guarantees and the legend")
    private boolean isFull;

    @Option(
            names = "--why",
            paramLabel = "ROW",
            description =
                    "print a row's bottleneck, interventions and forks; ROW is a variant, a transport or part of a benchmark name")
    private String explainedRow = "";

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description =
                    "compare with this variant, transport, parameter value or JMH method (default: the run's baseline)")
    private String baseline = "";

    @Mixin
    private ComparisonFlags comparisonFlags = new ComparisonFlags();

    @Option(
            names = "--slo",
            split = ",",
            paramLabel = "LIMIT",
            description =
                    "report which transports meet these latency limits, such as p50=20us,p99=5ms; each applies to p50, p90, p99, p99.9, p99.99 or max")
    private List<String> slo = new ArrayList<>();

    @Option(
            names = "--needs",
            split = ",",
            paramLabel = "GUARANTEE",
            description = "with --slo: the required guarantees, such as ordered,reliable; 'fizeau list' shows them")
    private List<String> needs = new ArrayList<>();

    @Option(names = "--strict", description = "exit with 3 if any row is invalid")
    private @Nullable Boolean isStrict;

    @Option(names = "--progress", description = "print only the progress of a run with --slurm or --part")
    private boolean isProgressOnly;

    @Option(names = "--svg", description = "write the report's comparison chart as an SVG file, and print its path")
    private boolean isSvg;

    @Mixin
    private ReportOptions reportOptions = new ReportOptions();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        checkOptions();
        final RunChecks flags = comparisonFlags.override(RunChecks.DEFAULT, isStrict);
        final List<SloLimit> limits = SloLimit.parse(slo);
        final RunFiles files = RunFiles.open(runsDirectory.resolve(runArgument));
        if (isProgressOnly) {
            return showProgress(files);
        }
        if (RunParts.isSubmitted(files)) {
            final RunParts parts = new RunParts(files);
            final boolean isText = formatOption.isText() && !isSvg && !reportOptions.isHtml();
            if (isText
                    && parts.startedCount() == 0
                    && parts.problems().isEmpty()
                    && !flags.strict()
                    && limits.isEmpty()
                    && !flags.failOnRegression()) {
                showProgress(files);
                return ExitStatus.OK;
            }
            if (isText && !JobProgress.isComplete(parts)) {
                JobProgress.print(parts, spec.commandLine().getOut());
            }
        }
        final boolean needsRows = isSvg || reportOptions.isHtml() || !limits.isEmpty() || !explainedRow.isEmpty();
        final Run loadedRun = RunReader.readUnmeasured(files)
                .filter(any -> !needsRows)
                .orElseGet(() -> runsDirectory.read(runArgument));
        if (loadedRun.manifest().sweep().isPresent()) {
            OptionRules.exclude(spec, "a sweep", COMPARISON_OPTIONS);
            OptionRules.exclude(
                    spec, "a sweep: 'fizeau sweep --slo' finds the highest rate within the limits", "--slo");
        }
        return ResultsException.isolate(loadedRun.location(), () -> {
            final RunEvaluation evaluation = RunEvaluation.of(
                    loadedRun,
                    baseline,
                    comparisonFlags.override(loadedRun.manifest().comparison().checks(), isStrict));
            if (!limits.isEmpty()) {
                return showRequirements(new SloTable(evaluation, limits, needs));
            }
            return isSvg || reportOptions.isHtml() ? write(evaluation) : show(evaluation);
        });
    }

    private void checkOptions() {
        OptionRules.rejectUnless(spec, isSvg || reportOptions.isHtml(), "--html or --svg", "--out", "--open");
        OptionRules.rejectUnless(spec, !slo.isEmpty(), "--slo", "--needs");
        if (!slo.isEmpty()) {
            OptionRules.allowOnly(spec, "--slo", "--needs", "--format", "--full");
        } else if (isProgressOnly) {
            OptionRules.allowOnly(spec, "--progress");
        } else if (isSvg || reportOptions.isHtml()) {
            OptionRules.allowOnly(
                    spec, isSvg ? "--svg" : "--html", "--out", "--open", "--baseline", "--metric", "--threshold");
        } else if (!explainedRow.isEmpty()) {
            OptionRules.exclude(spec, "--why", COMPARISON_OPTIONS);
        }
    }

    private int showProgress(final RunFiles files) {
        final RunParts parts = new RunParts(files);
        final PrintWriter err = spec.commandLine().getErr();
        ConsoleMessages.printErrors(err, files.warnings());
        ConsoleMessages.printErrors(err, parts.problems());
        JobProgress.print(parts, spec.commandLine().getOut());
        if (!parts.problems().isEmpty()) {
            return ExitStatus.BAD_INPUT;
        }
        return JobProgress.isComplete(parts) ? ExitStatus.OK : ExitStatus.FAILED;
    }

    private int write(final RunEvaluation evaluation) {
        final Run loadedRun = evaluation.run();
        if (isSvg) {
            final String chart = RunReport.summarySvg(evaluation);
            if (chart.isEmpty()) {
                throw new ResultsException("--svg draws a comparison, and " + loadedRun.location() + " has none");
            }
            reportOptions.write(chart, "summary.svg", List.of(loadedRun.location()));
            return exitStatus(evaluation);
        }
        final List<String> errors = reportOptions.writeRun(evaluation);
        ConsoleMessages.printErrors(spec.commandLine().getErr(), errors);
        return errors.isEmpty() ? exitStatus(evaluation) : ExitStatus.BAD_INPUT;
    }

    private int showRequirements(final SloTable table) {
        formatOption.print(table, !isFull);
        return ExitStatus.of(table.verdict());
    }

    private int show(final RunEvaluation evaluation) {
        final Run loadedRun = evaluation.run();
        final CommandOutput result = !explainedRow.isEmpty()
                ? RowDetails.of(evaluation, explainedRow)
                : loadedRun.manifest().sweep().isPresent() ? SweepTable.of(loadedRun) : new RunTable(evaluation);
        formatOption.print(result, !isFull);
        return exitStatus(evaluation);
    }

    private int exitStatus(final RunEvaluation evaluation) {
        return ExitStatus.of(
                evaluation, line -> ConsoleMessages.print(spec.commandLine().getErr(), line));
    }
}
