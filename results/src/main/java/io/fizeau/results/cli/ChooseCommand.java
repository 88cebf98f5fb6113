package io.fizeau.results.cli;

import io.fizeau.results.choose.Choice;
import io.fizeau.results.choose.Choosing;
import io.fizeau.results.choose.Choosing.Machines;
import io.fizeau.results.choose.Requirements;
import io.fizeau.results.choose.RequirementsParser;
import io.fizeau.results.cli.RunsFolder.ManyRuns;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.store.Progress;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Says which transports meet a user's needs, by what was measured. */
@Command(
        name = "choose",
        description = "Ranks the transports that meet your needs, by what was measured and by nothing else.",
        footer = {
            "",
            "Without RUN, the runs of this machine under --runs are read. Give --rate, --slo or both.",
            "Exit status: 0 if at least one meets the needs, 1 if none does, 2 for bad input or if nothing was measured."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class ChooseCommand implements Callable<Integer> {
    private static final int NONE_MEETS = 1;

    @Mixin
    private ManyRuns runs = new ManyRuns();

    @Option(
            names = "--rate",
            paramLabel = "RATE",
            description = "messages a second, such as 100k; default: one at a time")
    private String rate = "";

    @Option(names = "--size", defaultValue = "", paramLabel = "BYTES", description = "of a message, such as 256")
    private String size = "";

    @Option(
            names = "--rtt",
            paramLabel = "TIME",
            description = "the round trip that the network adds, such as 2ms; default: none")
    private String rtt = "";

    @Option(
            names = "--loss",
            paramLabel = "SHARE",
            description = "of the packets that the network loses each way, such as 1%%; default: none")
    private String loss = "";

    @Option(
            names = "--bandwidth",
            paramLabel = "RATE",
            description = "what the network carries, such as 100mbit; default: no limit")
    private String bandwidth = "";

    @Option(
            names = "--data",
            paramLabel = "KIND",
            description =
                    "what the messages contain, to see whether compression pays: text, ticks, or a number for data"
                            + " that shrinks to that part")
    private String data = "";

    @Option(
            names = "--slo",
            split = ",",
            paramLabel = "LIMIT",
            description = "limits to the latency, such as p99=5ms or p50=100us,p99.9=10ms")
    private List<String> slo = new ArrayList<>();

    @Option(
            names = "--needs",
            split = ",",
            paramLabel = "GUARANTEE",
            description = "what it has to promise, such as reliable,ordered,encrypted; 'fizeau list' has them all")
    private List<String> guarantees = new ArrayList<>();

    @Mixin
    private AnswerOutput output = new AnswerOutput();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final List<String> unreadable = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();

    @Override
    public Integer call() {
        final Requirements needs = RequirementsParser.over(
                RequirementsParser.parse(rate, size, rtt, loss, slo, guarantees), bandwidth, data);
        final Choice choice = read(new Choosing(needs), runs.locations());
        final PrintWriter err = spec.commandLine().getErr();
        ProblemLines.problems(err, unreadable);
        ProblemLines.notices(err, notices);
        if (choice.candidates().isEmpty()) {
            throw new ResultsException(
                    "no run was made on this machine or can be read, so nothing is known: measure with"
                            + " './fizeau run', or name the runs");
        }
        output.print(choice, true);
        // A run that was named and is missing may have been the answer.
        if (runs.areNamed() && !unreadable.isEmpty()) {
            return ResultsCommand.BAD_INPUT;
        }
        return choice.isMet() ? 0 : NONE_MEETS;
    }

    private Choice read(final Choosing choosing, final List<Path> locations) {
        final Optional<String> here = runs.areNamed() ? Optional.empty() : Machines.here();
        final Set<Object> seen = new HashSet<>();
        final Progress progress = ProblemLines.progress(spec.commandLine().getErr());
        final List<Path> others = new ArrayList<>();
        RunReader.readEach(
                locations,
                run -> {
                    notices.addAll(run.files().warnings());
                    run.problems().forEach(problem -> notices.add(run.location() + ": " + problem));
                    if (seen.contains(run.identity())) {
                        notices.add(run.location() + ": is a run that is here already; it counts once");
                    } else if (here.isPresent()
                            && !Machines.text(run.manifest()).equals(here.get())) {
                        others.add(run.location());
                    } else if (!choosing.add(run)) {
                        notices.add(run.location()
                                + ": has no manifest, so nobody knows what its transports promise; left out");
                    }
                    seen.add(run.identity());
                },
                e -> (e.holdsNothing() ? notices : unreadable).add(String.valueOf(e.getMessage())),
                done -> progress.tell(done, locations.size()));
        if (!others.isEmpty()) {
            notices.add((others.size() == 1 ? "1 run was" : others.size() + " runs were")
                    + " made on another machine than this (" + here.orElse("")
                    + ") and left out; name them to use them");
        }
        return choosing.choice();
    }
}
