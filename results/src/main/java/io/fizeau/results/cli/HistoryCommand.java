package io.fizeau.results.cli;

import io.fizeau.results.cli.ComparisonFlags.Fraction;
import io.fizeau.results.cli.RunsFolder.ManyRuns;
import io.fizeau.results.history.Histories;
import io.fizeau.results.history.Histories.HistoryOptions;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.stats.EDivisive.ChangeSettings;
import io.fizeau.results.store.Progress;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Shows metrics over many runs, with their change points. */
@Command(
        name = "history",
        description = "Shows metrics over many runs in chronological order, with their change points.",
        footer = {"", "Exit status: 0; 2 if a run is missing because it could not be used, or if nothing was found."},
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class HistoryCommand implements Callable<Integer> {
    @Mixin
    private ManyRuns runs = new ManyRuns();

    @Option(
            names = "--metric",
            paramLabel = "NAME",
            description = "p50, p99, rate, client:alloc.norm, ...; default: the primary metrics of each suite")
    private String metric = "";

    @Option(
            names = "--benchmark",
            paramLabel = "NAME",
            description = "part of Class.method, such as RoundTrip or closed")
    private String benchmark = "";

    @Option(
            names = "--transport",
            paramLabel = "SPEC",
            description = "such as tcp-nio, whatever its options are; --param transport=tcp-nio means just that")
    private String transport = "";

    @Option(names = "--param", paramLabel = "NAME=VALUE", description = "such as messageBytes=256; may be repeated")
    private Map<String, String> params = new LinkedHashMap<>();

    @Option(names = "--label", defaultValue = "", paramLabel = "LABEL", description = "only runs of this label")
    private String label = "";

    @Option(
            names = "--level",
            paramLabel = "FRACTION",
            description = "the significance level of the change-point test, 0.1%% to 20%%; default: ${DEFAULT-VALUE}")
    private String level = "5%";

    @Mixin
    private AnswerOutput output = new AnswerOutput();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        final HistoryOptions options = new HistoryOptions(
                metric, benchmark, transport, params, label, ChangeSettings.STANDARD.withLevel(share(level)));
        final List<Path> locations = runs.locations();
        final PrintWriter err = spec.commandLine().getErr();
        final Progress progress = ProblemLines.progress(err);
        final Histories histories = Histories.read(locations, options, read -> progress.tell(read, locations.size()));
        ProblemLines.problems(err, histories.problems());
        ProblemLines.notices(err, histories.notices());
        if (histories.rows().isEmpty()) {
            return ExitStatus.BAD_INPUT;
        }
        output.print(histories, true);
        return histories.problems().isEmpty() ? 0 : ExitStatus.BAD_INPUT;
    }

    private static double share(final String text) {
        double share = Double.NaN;
        try {
            share = new Fraction().convert(text);
        } catch (final TypeConversionException ignored) {
            // The same line as for a number that is out of range.
        }
        if (!(share >= 0.001 && share <= 0.2)) {
            throw new ResultsException("--level " + text + " is not allowed: it takes a fraction from 0.1% to 20%");
        }
        return share;
    }
}
