package io.fizeau.results.cli;

import io.fizeau.results.history.Histories;
import io.fizeau.results.history.HistoryOptions;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.stats.ChangeDetectionSettings;
import io.fizeau.results.store.ExportProgress;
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
        footer = {"", "Exit status: 0 on success, 2 if a run could not be used or if nothing was found."},
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class HistoryCommand implements Callable<Integer> {
    @Mixin
    private RunListParameter runs = new RunListParameter();

    @Option(
            names = "--metric",
            paramLabel = "NAME",
            description =
                    "the metric, such as p50, p99, throughput or client:alloc.norm; default: the primary metrics of each suite")
    private String metric = "";

    @Option(
            names = "--benchmark",
            paramLabel = "NAME",
            description = "only benchmarks whose Class.method contains this text, such as RoundTrip or closed")
    private String benchmark = "";

    @Option(
            names = "--transport",
            paramLabel = "SPEC",
            description =
                    "only this transport, such as tcp-nio, with any options; use --param transport=tcp-nio for an exact match")
    private String transport = "";

    @Option(
            names = "--param",
            paramLabel = "NAME=VALUE",
            description = "only rows with this parameter value, such as messageBytes=256; may be repeated")
    private Map<String, String> params = new LinkedHashMap<>();

    @Option(names = "--label", defaultValue = "", paramLabel = "LABEL", description = "only runs with this label")
    private String label = "";

    @Option(
            names = "--level",
            paramLabel = "FRACTION",
            description = "the significance level of the change-point test, 0.1%% to 20%%; default: ${DEFAULT-VALUE}")
    private String significanceLevel = "5%";

    @Mixin
    private FormatOption formatOption = new FormatOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        final HistoryOptions options = new HistoryOptions(
                metric,
                benchmark,
                transport,
                params,
                label,
                ChangeDetectionSettings.DEFAULT.withLevel(parseLevel(significanceLevel)));
        final List<Path> locations = runs.locations();
        final PrintWriter err = spec.commandLine().getErr();
        final ExportProgress progress = ConsoleMessages.progress(err);
        final Histories histories =
                Histories.read(locations, options, readCount -> progress.update(readCount, locations.size()));
        ConsoleMessages.printErrors(err, histories.problems());
        ConsoleMessages.printNotices(err, histories.notices());
        if (histories.rows().isEmpty()) {
            return ExitStatus.BAD_INPUT;
        }
        formatOption.print(histories, true);
        return histories.problems().isEmpty() ? 0 : ExitStatus.BAD_INPUT;
    }

    private static double parseLevel(final String text) {
        double fraction = Double.NaN;
        try {
            fraction = new FractionConverter().convert(text);
        } catch (final TypeConversionException ignored) {
            // Reported below, like a value out of range.
        }
        if (!(fraction >= 0.001 && fraction <= 0.2)) {
            throw new ResultsException("--level " + text + " is not allowed: it takes a fraction from 0.1% to 20%");
        }
        return fraction;
    }
}
