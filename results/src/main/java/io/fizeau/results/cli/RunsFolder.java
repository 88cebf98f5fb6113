package io.fizeau.results.cli;

import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Where a command looks for the runs that are named to it. Written by picocli. */
final class RunsFolder {
    @Option(
            names = "--runs",
            paramLabel = "DIR",
            defaultValue = "${sys:fizeau.home:-.}/results/runs",
            description = "where run folders are (default: ${DEFAULT-VALUE})")
    private Path folder = Path.of("results", "runs");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    Path resolve(final String given) {
        return RunChoice.resolve(folder, given);
    }

    Run read(final String given) {
        final Run run = RunReader.read(resolve(given));
        ProblemLines.problems(spec.commandLine().getErr(), run.files().warnings());
        return run;
    }

    List<Path> all() {
        return RunChoice.all(folder);
    }

    /** The runs that a command reads: those that are named, or all. Written by picocli. */
    static final class ManyRuns {
        @Parameters(
                paramLabel = "RUN",
                arity = "0..*",
                description = "run folders or packed runs, their names or labels under --runs, JMH JSON files, or '"
                        + RunChoice.LATEST + "' (default: all runs under --runs)")
        private List<String> chosen = new ArrayList<>();

        @Mixin
        private RunsFolder runs = new RunsFolder();

        boolean areNamed() {
            return !chosen.isEmpty();
        }

        /** Reads the only named run, or the latest if none is named. */
        Run readOne(final String option) {
            if (chosen.size() > 1) {
                throw new ResultsException(option + " takes one run, but " + chosen.size() + " were given");
            }
            return runs.read(chosen.isEmpty() ? RunChoice.LATEST : chosen.get(0));
        }

        List<Path> locations() {
            return chosen.isEmpty()
                    ? runs.all()
                    : chosen.stream().map(runs::resolve).toList();
        }
    }
}
