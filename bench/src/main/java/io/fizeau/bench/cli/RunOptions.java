package io.fizeau.bench.cli;

import io.fizeau.bench.fixture.ManyParams;
import io.fizeau.bench.fixture.OpenLoopTrial;
import io.fizeau.bench.fixture.TrialSettings;
import io.fizeau.bench.link.LinkDemand;
import io.fizeau.bench.link.LinkedRun;
import io.fizeau.bench.plan.BenchmarkCatalog;
import io.fizeau.bench.plan.JmhArguments;
import io.fizeau.bench.plan.Profile;
import io.fizeau.bench.plan.RunPlan;
import io.fizeau.bench.plan.RunPlanner;
import io.fizeau.bench.plan.RunRequest;
import io.fizeau.bench.runfolder.RunFolder;
import io.fizeau.bench.runner.ForkJvm;
import io.fizeau.bench.runner.RunLink;
import io.fizeau.bench.settings.LaunchSettings;
import io.fizeau.bench.suite.SimulatedServersParams;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkKind;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of every command that measures in rounds. Written by picocli. */
final class RunOptions {
    @Option(
            names = "--profile",
            defaultValue = "quick",
            description =
                    "quick (a few minutes), standard (under an hour) or thorough (hours); default: ${DEFAULT-VALUE}")
    private Profile profile = Profile.QUICK;

    @Option(
            names = "--transports",
            split = ",",
            paramLabel = "SPEC",
            description = "such as tcp-nio,aeron-udp?mtu=8192; default: all that can run here and fit the time")
    private List<String> transports = new ArrayList<>();

    @Option(names = "--sizes", split = ",", paramLabel = "BYTES", description = "message sizes; default: the profile's")
    private List<Integer> sizes = new ArrayList<>();

    @Option(
            names = "--rates",
            split = ",",
            paramLabel = "RATE",
            description = "messages a second that the open loop offers, such as 10k,100k; default: 10k")
    private List<String> rates = new ArrayList<>();

    @Option(
            names = "--suites",
            split = ",",
            paramLabel = "SUITE",
            completionCandidates = SuiteNames.class,
            description =
                    "${COMPLETION-CANDIDATES}, or Class.method of a benchmark; default: roundtrip,openloop,throughput, with --impair losses,goodput,blackout")
    private List<String> suites = new ArrayList<>();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "how often each row is measured; default: the profile's")
    private @Nullable Integer rounds;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "the order of rows follows from it; default: another one each time")
    private @Nullable Long seed;

    @Option(
            names = "--label",
            paramLabel = "LABEL",
            description = "becomes part of the run folder's name; default: the command's name")
    private @Nullable String label;

    @Option(names = "--strict", description = "end with exit status 3 if any row is invalid")
    private boolean isStrict;

    @Mixin
    private LinkOptions linkOptions = new LinkOptions();

    @Mixin
    final MeasuringOptions measuring = new MeasuringOptions();

    @Parameters(paramLabel = "JMH", description = "after '--': options for JMH, such as -wi 2 -i 3 -prof perfasm")
    private List<String> jmh = new ArrayList<>();

    /**
     * Checks everything, and plans.
     *
     * @param settings of this process.
     * @param defaults what holds where the user does not say.
     * @param pilotRounds the rounds of the pilot that the plan is of, or 0 if there is none.
     * @throws TransportException if something cannot be done; the message names the option.
     */
    PreparedRun prepare(final LaunchSettings settings, final RunDefaults defaults, final int pilotRounds) {
        final Instant startedAt = Instant.now();
        final long startMs = ManagementFactory.getRuntimeMXBean().getUptime();
        final String checkedLabel = RunFolder.checkedLabel(label == null ? defaults.label() : label);
        final RunRequest request = new RunRequest(
                profile,
                transports(defaults),
                sizes,
                rates,
                suites.isEmpty() ? defaults.suites() : suites,
                linkOptions.impair,
                rounds == null ? defaults.rounds() : checkedRounds(rounds),
                seed == null ? startedAt.toEpochMilli() : seed,
                measuring.server(),
                JmhArguments.parse(jmh));
        final Transports registry = measuring.transports.transports();
        final RunPlanner planner = new RunPlanner(BenchmarkCatalog.installed(), registry).startedIn(startMs);
        final RunPlan plan = planner.plan(pilotRounds > 0 ? request.withRounds(pilotRounds) : request);
        return checked(settings, startedAt, checkedLabel, request, planner, plan, registry, linkOptions, measuring);
    }

    /** Checks that a plan can be measured here, and chooses the link that its rows need. */
    static PreparedRun checked(
            final LaunchSettings settings,
            final Instant startedAt,
            final String label,
            final RunRequest request,
            final RunPlanner planner,
            final RunPlan plan,
            final Transports registry,
            final LinkOptions linkOptions,
            final MeasuringOptions measuring) {
        plan.rows().forEach(row -> {
            OpenLoopTrial.check(row.params(), registry);
            ManyParams.check(row.params());
            TrialSettings.check(row.params());
            SimulatedServersParams.check(row.params());
        });
        final LinkDemand demand = LinkDemand.of(request.impair(), plan.rows());
        RunFolder.check(measuring.out(settings.runs()));
        ForkJvm.check(plan.rows(), request.jmh());
        return new PreparedRun(
                settings,
                startedAt,
                label,
                request,
                planner,
                plan,
                demand,
                request.server().hosts().isEmpty() ? demand.choose(linkOptions.link) : Optional.empty(),
                linkOptions,
                measuring);
    }

    /** The number of rounds, if the user gave one. */
    Optional<Integer> rounds() {
        return Optional.ofNullable(rounds);
    }

    /** Whether the server was started elsewhere. */
    boolean hasFarServer() {
        return measuring.server().isAddress();
    }

    boolean isStrict() {
        return isStrict;
    }

    /** Returns the specs of {@code --transports}, or the command's default. */
    List<String> transports(final RunDefaults defaults) {
        return transports.isEmpty() ? defaults.transports() : transports;
    }

    private static int checkedRounds(final int given) {
        if (given < 1) {
            throw TransportException.badRequest("--rounds " + given + " is not allowed: it takes 1 or more");
        }
        return given;
    }

    /**
     * What a command measures where the user does not say.
     *
     * @param label what the run is called.
     * @param transports spec strings; empty for all that can run here and fit the time.
     * @param suites names; empty for the usual ones.
     * @param rounds how many; 0 for the profile's.
     */
    record RunDefaults(String label, List<String> transports, List<String> suites, int rounds) {
        /** Of {@code fizeau run}. */
        static final RunDefaults RUN = new RunDefaults("run", List.of(), List.of(), 0);
    }

    /** Over what the messages of a run go. */
    static final class LinkOptions {
        @Option(
                names = "--impair",
                split = ",",
                paramLabel = "WHAT",
                description = {
                    "what a bad link does to packets, such as loss=1%%:delay=2ms or loss=1%%:burst=4:rate=50mbit:seed=7;",
                    "several with commas for losses, goodput and blackout; default: the suites' own, for the others none"
                })
        private List<String> impair = new ArrayList<>();

        @Option(
                names = "--link",
                defaultValue = "",
                paramLabel = "LINK",
                description =
                        "tun, nft or udp-proxy; default: the first that can do it here ('fizeau doctor' lists them)")
        private String link = "";

        /** The same command with the link named, so that the second one takes the one that the first chose. */
        List<String> named(final List<String> commandLine, final LinkKind kind) {
            if (!link.isEmpty()) {
                return commandLine;
            }
            final List<String> named = new ArrayList<>(commandLine);
            named.addAll(1, List.of("--link", kind.name()));
            return named;
        }

        /** What the forks send through; the caller closes it. */
        static RunLink open(final LinkKind kind, final LinkDemand demand) {
            final Link opened = kind.open();
            try {
                return new LinkedRun(
                        demand, kind, opened, error -> System.err.println("fizeau run: the link reported: " + error));
            } catch (final RuntimeException | Error e) {
                opened.close();
                throw e;
            }
        }
    }

    /** Of the suites that are installed, for the help. */
    static final class SuiteNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Suites.installed().stream().map(Suite::label).distinct().iterator();
        }
    }
}
