package io.fizeau.bench.cli;

import io.fizeau.bench.cli.RunOptions.RunDefaults;
import io.fizeau.bench.plan.RunPlan;
import io.fizeau.bench.plan.RunRequest;
import io.fizeau.bench.progress.Progress;
import io.fizeau.bench.runfolder.Manifest;
import io.fizeau.bench.runfolder.Manifest.FarManifest;
import io.fizeau.bench.runfolder.RunFolder;
import io.fizeau.bench.runner.Interruption;
import io.fizeau.bench.runner.Rounds;
import io.fizeau.bench.runner.Rounds.RunOutcome;
import io.fizeau.bench.runner.Rounds.RunSide;
import io.fizeau.bench.runner.RunFacts;
import io.fizeau.bench.runner.RunLink;
import io.fizeau.bench.runner.RunRecord;
import io.fizeau.bench.settings.LaunchSettings;
import io.fizeau.bench.settings.LaunchSettings.Terminal;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.compare.PilotReading;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Suites;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures: rounds in random order, a run folder, a table. */
@Command(
        name = "run",
        description =
                "Measures transports in randomised rounds and leaves a run folder; with --against two, and compares.",
        footer = {
            "",
            "Exit status: 0 if all forks went well, 1 if some failed, 2 for bad input, 130 if interrupted,",
            "4 if results could not be written, such as on a full disk;",
            "with --strict 3 if a row is invalid, whatever made it so.",
            "What was measured is kept in any case."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class RunCommand implements Callable<Integer> {
    private final LaunchSettings settings;

    @Option(
            names = "--against",
            paramLabel = "JAR|REVISION",
            description = {
                "measure this build in turn with another one, its benchmarks.jar or a revision of this repository,"
                        + " which is",
                "built, and compare: two run folders, forks of a row paired by round"
            })
    private @Nullable String against;

    @Option(
            names = "--against-plugin",
            paramLabel = "PATH",
            description = {
                "measure the plug-in in turn with another version of it, which is given as for --plugin, and compare;",
                "the base has only the plug-ins that are named here"
            })
    private List<Path> againstPlugins = List.of();

    @Option(
            names = "--detect",
            paramLabel = "SHARE",
            description = "such as 3%%: a pilot of "
                    + RoundsFromPilot.PILOT_ROUNDS
                    + " rounds decides, before the measurement, how many rounds it takes to find such a"
                    + " difference of the closed p50")
    private @Nullable String detect;

    @Option(
            names = "--far-manifest",
            paramLabel = "FILE",
            description = "what 'fizeau serve --manifest FILE' wrote on the server's host: kept with the run")
    private @Nullable Path farManifest;

    @Option(
            names = "--trace",
            description = {
                "keep what happened to each message, for 'fizeau explain': in RUN/traces, up to 64 MiB for each fork;",
                "of udp, the arq transports and groups only"
            })
    private boolean isTracing;

    @Mixin
    private RunOptions options = new RunOptions();

    RunCommand(final LaunchSettings settings) {
        this.settings = settings;
    }

    @Override
    public Integer call() {
        final boolean hasTwoSides = against != null || !againstPlugins.isEmpty();
        if (hasTwoSides) {
            options.measuring.requireOneHost("another build: its server would be this one's");
        }
        return options.measuring
                .elsewhere(settings, options.transports(RunDefaults.RUN))
                .orElseGet(() -> measure(hasTwoSides));
    }

    private int measure(final boolean hasTwoSides) {
        final double share = detectedShare();
        if (hasTwoSides) {
            checkAgainst(against != null ? "--against " + against : "--against-plugin " + againstPlugins.get(0));
        }
        final PreparedRun run =
                options.prepare(settings, RunDefaults.RUN, share > 0 ? RoundsFromPilot.PILOT_ROUNDS : 0);
        if (hasTwoSides) {
            return TwoSidedRun.against(options, run, isTracing, against, againstPlugins);
        }
        if (farManifest != null && !run.request().server().isAddress()) {
            throw TransportException.badRequest(
                    "--far-manifest goes with --server host:port: the server of this run is on this host");
        }
        final String far = farManifest == null ? "" : FarManifest.read(farManifest);
        if (share > 0) {
            RoundsFromPilot.check(run.plan());
        }
        return run.measure((now, link, interruption) -> measure(now, share, far, link, interruption));
    }

    /** With a share to detect, the plan is the pilot's; the one of the measurement follows from what the pilot shows. */
    private int measure(
            final PreparedRun run,
            final double share,
            final String far,
            final RunLink link,
            final Interruption interruption) {
        final Terminal terminal = settings.terminal();
        final RunRequest request = run.request();
        final RunPlan plan = run.plan();
        run.introduce(share > 0 ? "Pilot, profile" : "Profile", plan);
        final RunFolder folder;
        final RunFolder firstFolder;
        final RunFacts facts;
        RunOutcome outcome;
        try (Progress progress = Progress.of(terminal, plan)) {
            facts = run.facts(request.profile().label(), plan, progress, interruption);
            if (interruption.isRequested()) {
                return FizeauCommand.INTERRUPTED;
            }
            folder = run.folder(run.label(), facts, far);
            if (!far.isEmpty()) {
                folder.writeFarManifest(far);
            }
            if (isTracing) {
                folder.keepTraces();
            }
            firstFolder = share > 0 ? folder.createPilot() : folder;
            if (share > 0) {
                // What stands there if the pilot is the end of it.
                new RunRecord(folder, plan, facts).finish(false, "stopped in the pilot");
            }
            outcome = new Rounds(plan, request.profile(), request.jmh(), link, progress, interruption)
                    .run(List.of(RunSide.alone(firstFolder, facts)));
        }
        if (share > 0 && !outcome.isComplete()) {
            terminal.out().println(outcome.notice() + "It was the pilot. Run folder: " + folder.path());
            return FizeauCommand.status(outcome);
        }
        if (share > 0) {
            final Manifest.Pilot pilot = RoundsFromPilot.read(firstFolder.path(), share);
            RoundsFromPilot.print(terminal.out(), pilot);
            final RunPlan rest = run.planner().plan(request.withRounds(pilot.chosen()));
            run.introduce("Profile", rest);
            try (Progress progress = Progress.of(terminal, rest)) {
                outcome = new Rounds(rest, request.profile(), request.jmh(), link, progress, interruption)
                        .run(List.of(RunSide.alone(folder, facts.withPilot(pilot))));
            }
        }
        return run.conclude(folder.path(), outcome, options.isStrict());
    }

    private void checkAgainst(final String other) {
        if (detect != null) {
            throw TransportException.badRequest("--detect " + detect + " does not go with " + other
                    + ": its pilot is about the differences between transports; give --rounds");
        }
        if (options.hasFarServer()) {
            throw TransportException.badRequest(other
                    + " does not go with a server elsewhere: both sides would have the same server, which is"
                    + " one build");
        }
    }

    private double detectedShare() {
        if (detect == null) {
            return 0;
        }
        if (options.rounds().isPresent()) {
            throw TransportException.badRequest("--rounds " + options.rounds().get() + " and --detect " + detect
                    + " cannot be given together: the one chooses the number of rounds, the other finds it");
        }
        return MeasuringOptions.parseShare("--detect", detect, 0.5, 100);
    }

    /** The number of rounds that a pilot leads to, as {@code results} computes it. */
    static final class RoundsFromPilot {
        /** How many rounds a pilot has. */
        static final int PILOT_ROUNDS = 4;

        private RoundsFromPilot() {}

        /**
         * Finds out before the pilot whether its outcome could be used.
         *
         * @throws TransportException if there is nothing to compare.
         */
        static void check(final RunPlan plan) {
            final long compared = plan.rows().stream()
                    .filter(row -> Suites.ROUND_TRIP.holds(row.benchmark()))
                    .map(row -> row.transport())
                    .distinct()
                    .count();
            if (compared < 2) {
                throw TransportException.badRequest(
                        "--detect is for a comparison of closed round trips, and this run has "
                                + (compared == 0 ? "none" : "those of one transport only")
                                + ": name two transports or more, and the"
                                + " suite roundtrip");
            }
        }

        /** {@return what a pilot leads to, for a difference in the closed p50 as a share} */
        static Manifest.Pilot read(final Path pilot, final double share) {
            final PilotReading reading = PilotReading.of(RunReader.read(pilot), share);
            return new Manifest.Pilot(
                    reading.rounds(),
                    reading.detect(),
                    reading.needed(),
                    reading.chosen(),
                    reading.detectable(),
                    reading.lines().stream()
                            .map(line -> new Manifest.PilotRow(
                                    line.row().param("transport") + ", "
                                            + line.row().param("messageBytes") + " B",
                                    line.reference(),
                                    line.pairs(),
                                    line.sdLog(),
                                    line.sdLogUpper(),
                                    line.needed()))
                            .toList());
        }

        /** Says before the measurement what it will be. */
        static void print(final PrintStream out, final Manifest.Pilot pilot) {
            pilot.rows().stream()
                    .max(Comparator.comparingInt(Manifest.PilotRow::needed))
                    .ifPresent(row -> out.printf(
                            Locale.ROOT,
                            "Pilot of %d rounds: the most restless is %s beside %s, whose ratio varies by %.1f %% from round to round"
                                    + " (at the most %.1f %%, with 80 %% confidence)%n",
                            pilot.rounds(),
                            row.row(),
                            row.reference(),
                            row.sdLog() * 100,
                            row.sdLogUpper() * 100));
            final String goal = String.format(
                    Locale.ROOT, "To detect %s in the closed p50 with power 80 %% takes", percent(pilot.detect()));
            if (pilot.needed() > pilot.chosen()) {
                out.println(goal + ' ' + pilot.needed() + " rounds: more than the most that are run, " + pilot.chosen()
                        + ". These detect " + percent(pilot.detectable()) + '.');
            } else {
                out.println(goal + ' ' + pilot.needed() + " rounds"
                        + (pilot.needed() < pilot.chosen()
                                ? "; no verdict is given below " + pilot.chosen() + ", so " + pilot.chosen()
                                        + " are run."
                                : "."));
            }
        }

        private static String percent(final double share) {
            return String.format(Locale.ROOT, "%.1f %%", share * 100);
        }
    }
}
