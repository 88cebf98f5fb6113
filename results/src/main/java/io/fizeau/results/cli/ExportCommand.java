package io.fizeau.results.cli;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunArgument;
import io.fizeau.results.run.RunOutputs;
import io.fizeau.results.store.CsvExport;
import io.fizeau.results.store.ExportProgress;
import io.fizeau.results.store.ExportReport;
import io.fizeau.results.store.ParquetStore;
import io.fizeau.results.store.WriteFailure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Exports runs as tables, or one run as an archive. */
@Command(
        name = "export",
        description = {
            "Exports runs as Parquet tables for 'fizeau query', as CSV tables, or as a ZIP file.",
            "--format zip packs one run (default: the latest) for archiving or sharing. Every command can read a packed run. It"
                    + " excludes the console log, the reports and the merged jmh.json."
        },
        footer = {
            "",
            "Exit status: 0 on success, 2 if a run cannot be read or if the ZIP file already exists, 4 if the disk is full."
        },
        mixinStandardHelpOptions = true)
public final class ExportCommand implements Callable<Integer> {
    @Mixin
    private RunListParameter runs = new RunListParameter();

    @Option(
            names = "--out",
            paramLabel = "PATH",
            description = "the directory of the tables (default: results/store), or the ZIP file (default: next to"
                    + " the run folder)")
    private @Nullable Path outputPath;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
    private ExportFormat format = ExportFormat.PARQUET;

    @Option(names = "--prune", description = "remove runs from the Parquet tables if their folder no longer exists")
    private boolean shouldPrune;

    @Option(names = "--work", hidden = true, defaultValue = RunsDirectoryOption.WORK_DIRECTORY)
    private Path workDirectory = Path.of(".");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        OptionRules.rejectUnless(spec, format == ExportFormat.PARQUET, "--format parquet", "--prune");
        return format == ExportFormat.ZIP ? pack(runs.readOne("--format zip")) : writeTables();
    }

    private int pack(final Run run) {
        if (run.files().isSingleFile()) {
            throw new ResultsException(run.location() + ": is a single file and needs no packing");
        }
        // Normalizing resolves '.' to the name of the folder.
        final Path folder = run.location().toAbsolutePath().normalize();
        final Path file = outputPath == null
                ? BundledFiles.outsideInstallation(folder.resolveSibling(folder.getFileName() + ".zip"))
                : outputPath;
        RunOutputs.check(file, List.of(run.location()));
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new ResultsException(file + ": already exists; remove it, or name another file with --out");
        }
        try {
            run.files().pack(file);
            ConsoleMessages.print(
                    spec.commandLine().getOut(),
                    String.format(Locale.ROOT, "packed    %s (%.1f MB)", file, Files.size(file) / 1e6));
        } catch (final IOException e) {
            if (WriteFailure.of(file, e) instanceof UncheckedIOException ioError) {
                throw ioError;
            }
            throw new ResultsException(
                    file + ": cannot be written (" + e.getClass().getSimpleName() + "); --out names another file");
        }
        ConsoleMessages.printErrors(spec.commandLine().getErr(), run.problems());
        return ExitStatus.OK;
    }

    private int writeTables() {
        final Path store = outputPath == null ? workDirectory.resolve("results/store") : outputPath;
        // A store can be upgraded and pruned although its runs are gone.
        final List<RunArgument> arguments =
                format == ExportFormat.PARQUET && ParquetStore.isStore(store) && runs.isEmpty()
                        ? List.of()
                        : runs.resolve();
        RunOutputs.check(store, arguments.stream().map(RunArgument::location).toList());
        final ExportProgress progress =
                ConsoleMessages.progress(spec.commandLine().getErr());
        final ExportReport report = format == ExportFormat.CSV
                ? CsvExport.write(arguments, store, progress)
                : ParquetStore.update(arguments, store, shouldPrune, progress);
        final PrintWriter err = spec.commandLine().getErr();
        ConsoleMessages.printErrors(err, report.problems());
        ConsoleMessages.printNotices(err, report.notices());
        if (!arguments.isEmpty() && report.readCount() + report.unchangedCount() == 0) {
            throw new ResultsException(
                    store + ": nothing was written, because none of " + arguments.size() + " runs could be read");
        }
        ConsoleMessages.print(
                spec.commandLine().getOut(),
                store + ": " + NumberFormats.pluralize(report.readCount(), "run") + " read"
                        + (report.unchangedCount() > 0 ? ", " + report.unchangedCount() + " unchanged" : "")
                        + (report.removedCount() > 0 ? ", " + report.removedCount() + " removed" : "")
                        + (report.problems().isEmpty()
                                ? ""
                                : ", " + report.problems().size() + " skipped"));
        return report.problems().isEmpty() ? 0 : ExitStatus.BAD_INPUT;
    }

    /** The output formats. */
    enum ExportFormat {
        /** CSV tables, for notebooks. */
        CSV,
        /** Parquet tables, for 'fizeau query' and other tools. The export is incremental. */
        PARQUET,
        /** The files of one run in one archive. */
        ZIP
    }
}
