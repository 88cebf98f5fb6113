package io.fizeau.results.cli;

import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunArgument;
import io.fizeau.results.run.RunReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code --runs} option: the directory in which run names are resolved. Populated by picocli. */
final class RunsDirectoryOption {
    /** The parent of default outputs, as a picocli variable. */
    static final String WORK_DIRECTORY = "${sys:fizeau.work:-${sys:fizeau.home:-.}}";

    @Option(
            names = "--runs",
            paramLabel = "DIR",
            defaultValue = WORK_DIRECTORY + "/results/runs",
            description = "the directory of the run folders (default: ${DEFAULT-VALUE})")
    private Path directory = Path.of("results", "runs");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    Path resolve(final String argument) {
        return RunResolver.resolve(directory, argument);
    }

    /** Resolves arguments of the form {@code [NAME=]RUN}; see {@link RunResolver#resolveAll}. */
    List<RunArgument> resolveAll(final List<String> arguments) {
        return RunResolver.resolveAll(directory, arguments);
    }

    Run read(final String argument) {
        return read(resolve(argument));
    }

    Run read(final Path location) {
        final Run run = RunReader.read(location);
        ConsoleMessages.printErrors(spec.commandLine().getErr(), run.files().warnings());
        return run;
    }

    boolean hasRuns() {
        return Files.isDirectory(directory) && !RunResolver.listRuns(directory).isEmpty();
    }

    List<Path> listAll() {
        return RunResolver.listAll(directory);
    }
}
