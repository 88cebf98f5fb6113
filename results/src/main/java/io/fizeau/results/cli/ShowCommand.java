package io.fizeau.results.cli;

import io.fizeau.results.document.Answer;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.table.RowDetails;
import io.fizeau.results.table.RunTable;
import io.fizeau.results.table.SweepTable;
import io.fizeau.results.validity.Validity;
import io.fizeau.results.validity.ValidityRules;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the final table of a run. */
@Command(
        name = "show",
        description = "Shows the final table of a run: a run folder, or a JMH JSON file of any project.",
        footer = {"", "Exit status: 0; 2 for input that cannot be used; with --strict 3 if a row is invalid."},
        mixinStandardHelpOptions = true)
final class ShowCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "a run folder or packed run, its name or label under --runs, a JMH JSON file, or '"
                    + RunChoice.LATEST + "' (the default)")
    private String run = RunChoice.LATEST;

    @Mixin
    private RunsFolder runs = new RunsFolder();

    @Mixin
    private AnswerOutput output = new AnswerOutput();

    @Option(names = "--full", description = "all columns and footnotes, guarantees and the legend")
    private boolean isFull;

    @Option(
            names = "--why",
            paramLabel = "ROW",
            description =
                    "each fork of a row, and all that is to be said about it: a transport, or a part of a benchmark's name")
    private String why = "";

    @Option(names = "--strict", description = "end with exit status 3 if any row is invalid")
    private boolean isStrict;

    @Override
    public Integer call() {
        final Run read = runs.read(run);
        return ResultsException.isolate(read.location(), () -> show(read));
    }

    private int show(final Run read) {
        final Answer answer = !why.isEmpty()
                ? RowDetails.of(read, why)
                : read.manifest().sweep().isPresent() ? SweepTable.of(read) : RunTable.of(read);
        output.print(answer, !isFull);
        return isStrict && !isValid(read) ? ResultsCommand.INVALID : 0;
    }

    /** A sweep ends at rates that fail, so its rows are no matter here. */
    private static boolean isValid(final Run read) {
        if (read.manifest().sweep().isPresent()) {
            return SweepTable.of(read).isValid();
        }
        return read.rows().stream()
                .allMatch(
                        row -> Validity.of(read, row, ValidityRules.standard()).isValid());
    }
}
