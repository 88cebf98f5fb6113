package io.fizeau.results.cli;

import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunArgument;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The runs that a command reads: those named on the command line, or else all. Populated by picocli. */
final class RunListParameter {
    @Parameters(
            paramLabel = "[NAME=]RUN",
            arity = "0..*",
            description =
                    "run folders, packed runs or directories of them, their names or labels under --runs, JMH JSON files, or '"
                            + RunResolver.LATEST + "' (default: all runs under --runs)")
    private List<String> arguments = new ArrayList<>();

    @Mixin
    private RunsDirectoryOption runsDirectory = new RunsDirectoryOption();

    /** Reads the only named run, or the latest if none is named. */
    Run readOne(final String option) {
        if (arguments.size() > 1) {
            throw new ResultsException(option + " takes one run, but " + arguments.size() + " were given");
        }
        return runsDirectory.read(arguments.isEmpty() ? RunResolver.LATEST : arguments.get(0));
    }

    /** Returns whether no run is named, and the directory of runs has none. */
    boolean isEmpty() {
        return arguments.isEmpty() && !runsDirectory.hasRuns();
    }

    List<RunArgument> resolve() {
        return arguments.isEmpty()
                ? runsDirectory.listAll().stream()
                        .map(location -> new RunArgument("", location))
                        .toList()
                : runsDirectory.resolveAll(arguments);
    }
}
