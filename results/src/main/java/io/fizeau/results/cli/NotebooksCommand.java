package io.fizeau.results.cli;

import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunArgument;
import io.fizeau.results.run.RunFiles;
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
                "Executes the Jupyter notebook that suits one run, several runs or JMH files, and writes it as an HTML page."
                        + " Without a run, all notebooks are executed on their examples, and the last one measures for a minute.",
        footer = {
            "",
            "Needs Python with Jupyter, pandas and matplotlib; see notebooks/README.md.",
            "Exit status: 0 on success, 1 if a notebook failed, 2 for bad input or if Python lacks a module."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class NotebooksCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "[NAME=]RUN",
            arity = "0..*",
            description = "the runs or JMH files, as for 'fizeau compare'")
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

    @Option(names = "--open", description = "start Jupyter on copies of the notebooks, instead of writing pages")
    private boolean isInteractive;

    @Option(names = "--home", hidden = true, defaultValue = "${sys:fizeau.home:-.}")
    private Path home = Path.of(".");

    @Option(names = "--work", hidden = true, defaultValue = RunsDirectoryOption.WORK_DIRECTORY)
    private Path workDirectory = Path.of(".");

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
        notebooks.forEach(notebook -> command.add("--only=" + notebook));
        command.add("--out=" + (out == null ? workDirectory.resolve("notebooks/target") : out));
        if (isInteractive) {
            command.add("--open");
        }
        command.add("--");
        for (final RunArgument run : runsDirectory.resolveAll(runs)) {
            RunFiles.open(run.location()); // rejects a missing run before Jupyter starts
            command.add((run.name().isEmpty() ? "" : run.name() + '=')
                    + run.location().toAbsolutePath());
        }
        return command;
    }
}
