package io.fizeau.results.cli;

import io.fizeau.results.choose.Requirements;
import io.fizeau.results.choose.RequirementsParser;
import io.fizeau.results.choose.TransportRanker;
import io.fizeau.results.choose.TransportRanking;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Network;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.store.ExportProgress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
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

/** Ranks the measured transports by the user's requirements. */
@Command(
        name = "choose",
        description = "Ranks the measured transports by your requirements.",
        footer = {
            "",
            "Without RUN, the runs of this machine in the --runs directory are read. Specify --rate, --slo or both.",
            "Exit status: 0 if at least one transport meets the requirements, 1 if none does, 2 for bad input or if nothing was measured."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class ChooseCommand implements Callable<Integer> {
    private static final int EXIT_NONE_MEETS = 1;

    @Mixin
    private RunListParameter runs = new RunListParameter();

    @Option(
            names = "--rate",
            paramLabel = "RATE",
            description = "messages per second, such as 100k; default: a closed loop")
    private String rate = "";

    @Option(names = "--size", defaultValue = "", paramLabel = "BYTES", description = "the message size, such as 256")
    private String size = "";

    @Option(
            names = "--rtt",
            paramLabel = "TIME",
            description = "the round-trip time of the link, such as 2ms; default: none")
    private String rtt = "";

    @Option(
            names = "--loss",
            paramLabel = "FRACTION",
            description = "the packet loss in each direction, such as 1%%; default: none")
    private String loss = "";

    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "HOST",
            description = "use the runs between these hosts; the real network between them replaces --rtt and --loss")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--bandwidth",
            paramLabel = "RATE",
            description = "the bandwidth of the link, such as 100mbit; default: no limit")
    private String bandwidth = "";

    @Option(
            names = "--data",
            paramLabel = "KIND",
            description = "the payload type, to assess compression: text, ticks, or a compression ratio")
    private String data = "";

    @Option(
            names = "--slo",
            split = ",",
            paramLabel = "LIMIT",
            description = "limits for latency or CPU time, such as p99=5ms or p50=100us,server:cpu.norm=20us")
    private List<String> sloLimits = new ArrayList<>();

    @Option(
            names = "--needs",
            split = ",",
            paramLabel = "GUARANTEE",
            description =
                    "the required guarantees, such as reliable,ordered,encrypted; 'fizeau list' shows all guarantees")
    private List<String> guarantees = new ArrayList<>();

    @Mixin
    private FormatOption formatOption = new FormatOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final List<String> readErrors = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();

    @Override
    public Integer call() {
        final Requirements requirements = RequirementsParser.withBandwidth(
                RequirementsParser.parse(rate, size, rtt, loss, sloLimits, guarantees), bandwidth, data);
        final TransportRanking ranking = read(new TransportRanker(requirements, hosts), runs.locations());
        final PrintWriter err = spec.commandLine().getErr();
        ConsoleMessages.printErrors(err, readErrors);
        ConsoleMessages.printNotices(err, notices);
        if (ranking.isEmpty()) {
            throw new ResultsException("no usable run: measure with './fizeau run', or name the runs");
        }
        formatOption.print(ranking, true);
        // An unreadable run that the user named might have changed the ranking.
        if (runs.hasExplicitRuns() && !readErrors.isEmpty()) {
            return ExitStatus.BAD_INPUT;
        }
        return ranking.isMet() ? 0 : EXIT_NONE_MEETS;
    }

    private TransportRanking read(final TransportRanker ranker, final List<Path> locations) {
        final Optional<String> localCpuDescription = runs.hasExplicitRuns() ? Optional.empty() : describeLocalCpu();
        final Set<Object> seenRunIds = new HashSet<>();
        final ExportProgress progress =
                ConsoleMessages.progress(spec.commandLine().getErr());
        final List<Path> otherHostRuns = new ArrayList<>();
        RunReader.readEach(
                locations,
                run -> {
                    notices.addAll(run.files().warnings());
                    run.problems().forEach(problem -> notices.add(run.location() + ": " + problem));
                    if (seenRunIds.contains(run.identity())) {
                        notices.add(run.location() + ": is a duplicate of another run and counts once");
                    } else if (localCpuDescription.isPresent()
                            && Network.of(run.manifest()).isLoopback()
                            && !describeCpu(run.manifest()).equals(localCpuDescription.get())) {
                        otherHostRuns.add(run.location());
                    } else if (run.hasManifest()) {
                        ranker.add(run);
                    } else {
                        notices.add(
                                run.location() + ": skipped, because without a manifest the guarantees are unknown");
                    }
                    seenRunIds.add(run.identity());
                },
                e -> (e.isEmptyRun() ? notices : readErrors).add(String.valueOf(e.getMessage())),
                readCount -> progress.update(readCount, locations.size()));
        if (!otherHostRuns.isEmpty()) {
            notices.add((otherHostRuns.size() == 1 ? "1 run was" : otherHostRuns.size() + " runs were")
                    + " made on another machine than this (" + localCpuDescription.orElse("")
                    + ") and skipped; name them to use them");
        }
        final TransportRanking ranking = ranker.rank();
        notices.addAll(ranker.notices());
        return ranking;
    }

    /** Returns the CPU of this machine in the form of {@link #describeCpu}, or empty if the system does not report it. */
    private static Optional<String> describeLocalCpu() {
        try {
            return Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                    .filter(line -> line.startsWith("model name") && line.indexOf(':') > 0)
                    .map(line -> line.substring(line.indexOf(':') + 1).strip() + ", "
                            + Runtime.getRuntime().availableProcessors() + " CPUs")
                    .findFirst();
        } catch (final IOException e) {
            return Optional.empty();
        }
    }

    private static String describeCpu(final Manifest manifest) {
        return manifest.host().getOrDefault("cpuModel", "unknown") + ", "
                + manifest.host().getOrDefault("availableProcessors", "?") + " CPUs";
    }
}
