package io.fizeau.bench.coordinator.cli;

import io.fizeau.results.cli.CommandErrors;
import io.fizeau.results.cli.CompareCommand;
import io.fizeau.results.cli.ExportCommand;
import io.fizeau.results.cli.NotebooksCommand;
import io.fizeau.results.cli.QueryCommand;
import io.fizeau.results.cli.ShowCommand;
import java.util.List;

/** The registry of the subcommands of {@code fizeau}. */
final class Commands {

    static final List<CommandGroup> GROUPS = List.of(
            new CommandGroup(
                    "Measure",
                    new CommandEntry(
                            "run", "compare transports, servers, builds, JVMs or JMH jars", ExperimentCommand::run),
                    new CommandEntry("sweep", "find the highest sustainable message rate", ExperimentCommand::sweep),
                    new CommandEntry("serve", "start a server for a client on another host", ServeCommand::new)),
            new CommandGroup(
                    "Analyse",
                    new CommandEntry("show", "results, HTML report or progress of a run", unused -> new ShowCommand()),
                    new CommandEntry(
                            "compare",
                            "compare runs side by side; a regression gate for CI",
                            unused -> new CompareCommand()),
                    new CommandEntry("export", "write runs as Parquet, CSV or ZIP", unused -> new ExportCommand()),
                    new CommandEntry("query", "run SQL on exported runs", unused -> new QueryCommand()),
                    new CommandEntry(
                            "notebooks", "chart or compare runs with Jupyter", unused -> new NotebooksCommand())),
            new CommandGroup(
                    "Set up",
                    new CommandEntry("list", "list transports, layers and their guarantees", ListCommand::new),
                    new CommandEntry("check", "run the conformance tests (TCK) on a transport", CheckCommand::new),
                    new CommandEntry("new", "create a Maven project for your transport or layer", NewCommand::new),
                    new CommandEntry(
                            "doctor", "check whether this machine is suitable for measurements", DoctorCommand::create),
                    new CommandEntry(
                            "help", "the options of a command; --completion for bash and zsh", HelpCommand::new)));

    private Commands() {}

    static List<CommandEntry> all() {
        return GROUPS.stream().flatMap(group -> group.commands().stream()).toList();
    }

    static List<String> names() {
        return all().stream().map(CommandEntry::name).toList();
    }

    /** Returns the error message for a name that is not registered. */
    static String unknownCommandMessage(final String name) {
        return "Unknown command '" + name + "'." + CommandErrors.suggestion(name, names());
    }
}
