package io.fizeau.bench.coordinator.cli;

import io.fizeau.results.cli.ChooseCommand;
import io.fizeau.results.cli.CommandErrors;
import io.fizeau.results.cli.CompareCommand;
import io.fizeau.results.cli.ExportCommand;
import io.fizeau.results.cli.HistoryCommand;
import io.fizeau.results.cli.NotebooksCommand;
import io.fizeau.results.cli.QueryCommand;
import java.util.List;
import java.util.Map;

/** The registry of the subcommands of {@code fizeau}. */
final class Commands {

    static final List<CommandGroup> GROUPS = List.of(
            new CommandGroup(
                    "Measure",
                    new CommandEntry("run", "compare transports, options, builds or JVMs", RunCommand::new),
                    new CommandEntry("sweep", "find the highest sustainable message rate", SweepCommand::new),
                    new CommandEntry("serve", "start a server for a client on another host", ServeCommand::new)),
            new CommandGroup(
                    "Analyse",
                    new CommandEntry(
                            "show", "results, HTML report, traces or progress of a run", ShowTraceCommand::new),
                    new CommandEntry(
                            "compare", "compare two runs; a regression gate for CI", unused -> new CompareCommand()),
                    new CommandEntry(
                            "history", "a metric over time, with change points", unused -> new HistoryCommand()),
                    new CommandEntry("choose", "rank transports by your requirements", unused -> new ChooseCommand()),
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
                            "doctor", "check this machine; --self-test validates the harness", DoctorCommand::new),
                    new CommandEntry(
                            "help", "the options of a command; --completion for bash and zsh", HelpCommand::new)));

    /** The replacement of each removed command. */
    static final Map<String, String> REMOVED = Map.ofEntries(
            Map.entry("aa", "'fizeau run --against self'"),
            Map.entry("aa-report", "'fizeau show RUN'"),
            Map.entry("submit", "'fizeau run --slurm N' or 'fizeau sweep --slurm N'"),
            Map.entry("status", "'fizeau show RUN' or 'fizeau show RUN --progress'"),
            Map.entry("report", "'fizeau show RUN --html' or 'fizeau compare BASE CANDIDATE --html'"),
            Map.entry("explain", "'fizeau show RUN --trace'"),
            Map.entry("pack", "'fizeau export RUN --format zip'"),
            Map.entry("keys", "'fizeau run', 'check' or 'serve', which create the keys on first use"),
            Map.entry("verify-instrument", "'fizeau doctor --self-test'"),
            Map.entry("artifact", "the script results/reference/artifact"));

    private Commands() {}

    static List<CommandEntry> all() {
        return GROUPS.stream().flatMap(group -> group.commands().stream()).toList();
    }

    static List<String> names() {
        return all().stream().map(CommandEntry::name).toList();
    }

    /** Returns the error message for a name that is not registered. */
    static String unknownCommandMessage(final String name) {
        return REMOVED.containsKey(name)
                ? "The command '" + name + "' was removed. Use " + REMOVED.get(name) + '.'
                : "Unknown command '" + name + "'." + CommandErrors.suggestion(name, names());
    }
}
