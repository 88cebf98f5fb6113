package io.fizeau.results.cli;

import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunOutputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Puts a run into one file. */
@Command(
        name = "pack",
        description = {
            "Packs a run into one ZIP file, to keep it or to send it to a colleague. Every command reads such a file.",
            "Left out are the console log, reports and jmh.json, because they can be made again."
        },
        footer = {"", "Exit status: 0, or 2 for input that cannot be used or a file that is there already."},
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class PackCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "a run folder, its name or label under --runs, or '" + RunChoice.LATEST + "' (the default)")
    private String run = RunChoice.LATEST;

    @Mixin
    private RunsFolder runs = new RunsFolder();

    @Option(names = "--out", paramLabel = "FILE.zip", description = "where to (default: beside the run folder)")
    private Path out = Path.of("");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        final Run read = runs.read(run);
        if (read.files().isSingleFile()) {
            throw new ResultsException(read.location() + ": is one file already, which can be sent as it is");
        }
        // The name of '.' is that of the folder.
        final Path folder = read.location().toAbsolutePath().normalize();
        final Path file = out.toString().isEmpty() ? folder.resolveSibling(folder.getFileName() + ".zip") : out;
        RunOutputs.check(file, List.of(read.location()));
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new ResultsException(file + ": is there already; remove it, or name another file with --out");
        }
        try {
            PackedRun.write(read.files(), file);
            ProblemLines.print(
                    spec.commandLine().getOut(),
                    String.format(Locale.ROOT, "packed    %s (%.1f MB)", file, Files.size(file) / 1e6));
        } catch (final IOException e) {
            throw new ResultsException(
                    file + ": cannot be written (" + e.getClass().getSimpleName() + "); --out names another file");
        }
        ProblemLines.problems(spec.commandLine().getErr(), read.problems());
        return 0;
    }
}
