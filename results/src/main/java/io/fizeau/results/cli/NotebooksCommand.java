package io.fizeau.results.cli;

import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

/** Executes the Jupyter notebooks on runs, through {@code notebooks/run.sh}. */
@Command(
        name = "notebooks",
        description =
                "Executes Jupyter notebooks on runs, and writes them as HTML pages. Two runs are compared with each"
                        + " other. Otherwise, every notebook for which the runs have data is executed.",
        footer = {
            "",
            "Needs Python with Jupyter, pandas and matplotlib; see notebooks/README.md.",
            "Exit status: 0 on success, 1 if a notebook failed, 2 for bad input or if Python lacks a module."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class NotebooksCommand implements Callable<Integer> {
    private static final String COMPARISON_NOTEBOOK = "05_compare_two_runs";

    @Parameters(
            paramLabel = "RUN",
            arity = "0..*",
            description = "run folders, packed runs or directories of them, names or labels under --runs, or '"
                    + RunResolver.LATEST + "'; of two runs, the first is the baseline (default: the reference runs)")
    private List<String> runs = new ArrayList<>();

    @Mixin
    private RunsDirectoryOption runsDirectory = new RunsDirectoryOption();

    @Option(
            names = "--only",
            paramLabel = "NOTEBOOK",
            split = ",",
            description = "the notebooks to execute, by name or number, such as 02")
    private List<String> notebooks = new ArrayList<>();

    @Option(names = "--out", paramLabel = "DIR", description = "the directory of the pages (default: notebooks/target)")
    private @Nullable Path out;

    @Option(names = "--figures", paramLabel = "DIR", description = "also save the charts as SVG files")
    private @Nullable Path figures;

    @Option(names = "--open", description = "start Jupyter on copies of the notebooks, instead of writing pages")
    private boolean isInteractive;

    @Option(names = "--home", hidden = true, defaultValue = "${sys:fizeau.home:-.}")
    private Path home = Path.of(".");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        OptionRules.rejectUnless(spec, !runs.isEmpty(), "RUN", "--runs");
        if (isInteractive && out != null) {
            throw new ResultsException("--out cannot be combined with --open");
        }
        final Process process = new ProcessBuilder(commandLine()).inheritIO().start();
        // A terminal sends Ctrl-C to the script too, but SIGTERM reaches only this process.
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy, "fizeau-notebooks-stop"));
        return process.waitFor();
    }

    private List<String> commandLine() {
        final Path script = home.resolve("notebooks/run.sh");
        if (!Files.isRegularFile(script)) {
            throw new ResultsException(script + " does not exist: start this command with the launcher ./fizeau");
        }
        final List<String> command = new ArrayList<>(List.of("sh", script.toString()));
        (notebooks.isEmpty() && runs.size() == 2 ? List.of(COMPARISON_NOTEBOOK) : notebooks)
                .forEach(notebook -> command.add("--only=" + notebook));
        if (out != null) {
            command.add("--out=" + out);
        }
        if (figures != null) {
            command.add("--figures=" + figures);
        }
        if (isInteractive) {
            command.add("--open");
        }
        runs.forEach(
                run -> command.add(runsDirectory.resolve(run).toAbsolutePath().toString()));
        return command;
    }
}
