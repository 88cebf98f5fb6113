package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.SliceSettings;
import io.fizeau.bench.coordinator.doctor.CoreToCoreProbe;
import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.Profile;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.plan.Slicing;
import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.ForkJvm.ForkNotes;
import io.fizeau.bench.coordinator.runner.RunRecord.ForkOutcome;
import io.fizeau.bench.fork.fixture.OpenLoopTrial;
import io.fizeau.bench.jmh.LatencyProfiler;
import io.fizeau.bench.jmh.NoiseProfiler;
import io.fizeau.bench.jmh.ServerProfiler;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import io.fizeau.transports.datagram.trace.TraceSettings;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * The launcher of one variant's JMH forks. JMH's output goes to a log, and a fork that hangs is ended. Used by one thread.
 */
public final class ForkRunner implements AutoCloseable {
    /** How much longer than its iterations a fork may take before it is taken for hung. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /** How much longer than its messages an iteration may take before JMH interrupts it; the first one opens both ends, too. */
    private static final int ITERATION_TIMEOUT_S = 60;

    private static final int CONNECTIONS_A_SECOND = 50;

    private static final String DISTANCE = "processorsApartNs";
    private static final String CPU = "\\d{1,4}";

    /** With a path, a JVM leaves an archive of the classes that it loaded when it ends. */
    private static final String LEAVE_CLASSES = "-XX:ArchiveClassesAtExit=";

    private static final long LOADING_MS = 50;

    /** The time that a slice waits for its turn counts towards JMH's limit, so {@link SliceGroup} enforces its own. */
    private static final Duration SLICED_ITERATION_LIMIT = Duration.ofDays(1);

    /** After a reset, JMH's link would send all class descriptors and parameters again in the middle of the slices. */
    private static final String NO_LINK_RESETS = JmhJson.LINK_RESETS + Integer.MAX_VALUE;

    /** Holds the whole output of a sliced fork, so that the outputs of a group do not mix. */
    private static final int LOG_BUFFER_BYTES = 256 << 10;

    private final Profile profile;
    private final JmhArguments jmh;
    private final RunFolder folder;
    private final RunLink link;
    private final ForkLaunch launch;
    private final ForkNotes notes = new ForkNotes();
    private List<String> classFlags = List.of(); // by archiveClasses

    /**
     * Creates a runner.
     *
     * @param profile how long iterations are, where the arguments do not say.
     * @param jmh what JMH is given.
     * @param folder where logs and histograms go.
     * @param link what the forks send through; stays the caller's.
     * @param launch how the forks start.
     */
    public ForkRunner(
            final Profile profile,
            final JmhArguments jmh,
            final RunFolder folder,
            final RunLink link,
            final ForkLaunch launch) {
        this.profile = profile;
        this.jmh = jmh;
        this.folder = folder;
        this.link = link;
        this.launch = launch;
    }

    /**
     * Has the forks that follow start faster. They map the classes that one fork, whose figures are not kept, has loaded. Does nothing where
     * classes come from folders, because HotSpot archives none of those; and where a fork leaves more than figures, such as traces or what a
     * profiler of the user's writes.
     *
     * @param row what this fork does for a moment; others start the faster the more classes it shares with them.
     */
    public void archiveClasses(final Row row) {
        final String classes = launch.classPath();
        if (folder.traces(0).isPresent()
                || !jmh.options().getProfilers().isEmpty()
                || Stream.of(classes.split(File.pathSeparator)).anyMatch(each -> !Files.isRegularFile(Path.of(each)))) {
            return;
        }
        final Path archive = notes.directory().resolve("classes.jsa");
        classFlags = List.of(LEAVE_CLASSES + archive);
        run(
                row,
                0,
                options(row, 0, notes.directory(), Optional.empty())
                        .warmupIterations(0)
                        .measurementIterations(1)
                        .measurementTime(TimeValue.milliseconds(LOADING_MS))
                        .build());
        classFlags = new ArrayList<>();
        if (Files.exists(archive)) {
            classFlags.addAll(BenchmarkJvm.mappingClassesOf(archive));
        }
    }

    /**
     * Runs a row in one fork, without slices. Repeats the fork if the run was suspended meanwhile.
     *
     * @param row what to measure.
     * @param index the fork's place in the order run, which its histograms are named after.
     * @param round its round, from 0, which decides about the seed of a bad link.
     * @return what became of it; a fork that fails throws nothing.
     */
    public ForkOutcome run(final Row row, final int index, final int round) {
        while (true) {
            final int suspensions = JobControl.awaitRunning();
            final ForkOutcome outcome = run(
                    row,
                    round,
                    options(row, index, folder.histograms(), Optional.empty()).build());
            if (suspensions == JobControl.suspensions() || JobControl.isShuttingDown()) {
                return outcome;
            }
        }
    }

    private ForkOutcome run(final Row row, final int round, final Options options) {
        final Instant startedAt = Instant.now();
        try {
            link.before(row, round);
        } catch (final RuntimeException e) {
            return outcome(notes.file(), null, LiveFork.reason(e), startedAt).withNotes(link.after());
        }
        final Duration limit = forkLimit(row);
        final LiveFork fork = new LiveFork(options, launch, openLog(true), true, limit, () -> {});
        final boolean isOnTime;
        try (fork) {
            isOnTime = fork.awaitEnd(limit.minus(Duration.between(startedAt, Instant.now())));
        }
        final String failure = !isOnTime
                ? limited("the fork", limit)
                : fork.hasIterationTimedOut() ? limited("an iteration", iterationLimit(row)) : fork.failure();
        final RunResult result = fork.result();
        final ForkOutcome outcome =
                outcome(notes.file(), result == null ? null : JmhJson.computed(result), failure, startedAt);
        return outcome.withNotes(link.after())
                .withNotes(distance(
                        outcome.notes().getOrDefault("clientCpu", ""),
                        outcome.notes().getOrDefault("serverCpu", "")));
    }

    /** Returns whether this variant's build can run in time slices. */
    boolean supportsSlices() {
        return launch.supportsSlices();
    }

    /**
     * Launches a row's fork for a {@link SliceGroup}. The caller closes it.
     *
     * @param index the fork's place in the order run, which its files are named after.
     * @param whileLaunching runs periodically while this method blocks.
     * @throws IOException if the socket for its turns cannot be created.
     */
    SlicedFork launchSliced(final Row row, final int index, final Slicing slicing, final Runnable whileLaunching)
            throws IOException {
        final Path notesFile = notes.file(index);
        final SliceSettings settings = new SliceSettings(
                slicing.warmUpSlices(),
                slicing.slicesPerInterval(),
                notes.directory().resolve(index + ".sock"));
        final Options options = options(row, index, folder.histograms(), Optional.of(settings))
                .warmupIterations(slicing.warmUpSlices())
                .warmupTime(timeValue(slicing.warmUpTime()))
                .measurementIterations(slicing.slices())
                .measurementTime(timeValue(slicing.time()))
                .timeout(TimeValue.seconds(SLICED_ITERATION_LIMIT.toSeconds()))
                .build();
        return new SlicedFork(
                settings.socket(),
                () -> new LiveFork(options, launch, openLog(false), false, forkLimit(row), whileLaunching),
                forkLimit(row),
                iterationLimit(row),
                (result, failure, startedAt) -> outcome(notesFile, result, failure, startedAt));
    }

    private static TimeValue timeValue(final Duration time) {
        return time.equals(Duration.ofMillis(time.toMillis()))
                ? TimeValue.milliseconds(time.toMillis())
                : TimeValue.nanoseconds(time.toNanos());
    }

    @Override
    public void close() {
        notes.close();
    }

    private ForkOutcome outcome(
            final Path notesFile, final @Nullable RunResult result, final String failure, final Instant startedAt) {
        return new ForkOutcome(
                result,
                result == null ? failure : "",
                ForkNotes.take(notesFile),
                ForkNotes.takeNoise(notesFile),
                notes.server(),
                startedAt,
                Instant.now());
    }

    /** Of the processors of both ends, if each was pinned to one. */
    private static Map<String, String> distance(final String client, final String server) {
        if (!client.matches(CPU) || !server.matches(CPU) || client.equals(server)) {
            return Map.of();
        }
        try (CoreToCoreProbe probe = new CoreToCoreProbe(
                new CpuPlacement(OptionalInt.of(Integer.parseInt(client)), OptionalInt.of(Integer.parseInt(server))))) {
            final long roundTripNs = probe.roundTripNs();
            return roundTripNs == 0 ? Map.of() : Map.of(DISTANCE, Long.toString(roundTripNs));
        }
    }

    private ChainedOptionsBuilder options(
            final Row row, final int index, final Path histograms, final Optional<SliceSettings> slices) {
        final Options given = jmh.options();
        final Suite suite = Suites.plannedAs(row.benchmark());
        final ChainedOptionsBuilder options = new OptionsBuilder()
                .parent(given)
                .include('^' + Pattern.quote(row.benchmark()) + '$')
                .forks(1)
                .warmupForks(0)
                .shouldFailOnError(true)
                .warmupIterations(jmh.warmupIterations(suite))
                .warmupTime(jmh.warmupTime(profile, suite))
                .measurementIterations(jmh.measuredIterations())
                .measurementTime(jmh.measuredTime(profile, suite))
                .jvm(launch.java(row.benchmark()))
                .jvmArgsPrepend()
                .jvmArgs(launch.jvmArgs(row.benchmark()).toArray(String[]::new))
                .jvmArgsAppend(appended(row, index, slices))
                .timeout(TimeValue.milliseconds(iterationLimit(row).toMillis()));
        // Outermost, because what it allocates at the edges is not the benchmark's.
        options.addProfiler(NoiseProfiler.class);
        row.params().forEach((name, value) -> options.param(name, value));
        // JMH's GC profiler would divide by the time that a slice waits for its turn.
        if (slices.isEmpty()
                && given.getProfilers().stream()
                        .noneMatch(profiler -> profiler.getKlass().equals("gc"))) {
            options.addProfiler(GCProfiler.class);
        }
        options.addProfiler(ServerProfiler.class);
        options.addProfiler(LatencyProfiler.class, "hlog=" + histograms + ";prefix=" + RunFolder.forkPrefix(index));
        return options;
    }

    /** JMH counts it from the iteration's start, so its planned time is in it. */
    private Duration iterationLimit(final Row row) {
        final org.openjdk.jmh.util.Optional<TimeValue> given = jmh.options().getTimeout();
        return given.hasValue()
                ? Duration.ofMillis(given.get().convertTo(TimeUnit.MILLISECONDS))
                : jmh.longestIteration(profile, Suites.plannedAs(row.benchmark()))
                        .plus(OpenLoopTrial.beyondPlan(row.params()))
                        .plus(warmUpLimit(row))
                        .plusSeconds(ITERATION_TIMEOUT_S + connectingSeconds(row));
    }

    private Duration warmUpLimit(final Row row) {
        return jmh.warmUpLimit(profile, Suites.plannedAs(row.benchmark()));
    }

    private Duration forkLimit(final Row row) {
        final Duration planned = jmh.forkTime(profile, Suites.plannedAs(row.benchmark()))
                .plus(OpenLoopTrial.beyondPlan(row.params())
                        .multipliedBy(jmh.iterations(Suites.plannedAs(row.benchmark()))));
        final Duration given = jmh.options().getTimeout().hasValue()
                ? iterationLimit(row).multipliedBy(jmh.iterations(Suites.plannedAs(row.benchmark())))
                : Duration.ZERO;
        return (planned.compareTo(given) > 0 ? planned : given)
                .plus(warmUpLimit(row))
                .plus(PATIENCE)
                .plusSeconds(connectingSeconds(row));
    }

    /** Ten thousand handshakes of TLS take a minute or more. */
    private static int connectingSeconds(final Row row) {
        return row.connections() / CONNECTIONS_A_SECOND;
    }

    private String[] appended(final Row row, final int index, final Optional<SliceSettings> slices) {
        final List<String> arguments = new ArrayList<>();
        // First: JvmCommand treats this property as the end of the options that servers inherit.
        arguments.add("-D" + BenchProperties.NOTES + '=' + (slices.isPresent() ? notes.file(index) : notes.file()));
        slices.ifPresent(settings -> arguments.addAll(List.of(settings.jvmArgument(), NO_LINK_RESETS)));
        if (!warmUpLimit(row).isZero()) {
            arguments.add("-D" + BenchProperties.WARM_UP_LIMIT_MS + '='
                    + warmUpLimit(row).toMillis());
        }
        arguments.addAll(classFlags);
        arguments.addAll(PluginLoader.jvmArguments(launch.plugins()));
        folder.traces(index).ifPresent(path -> arguments.add("-D" + TraceSettings.DIRECTORY + '=' + path));
        arguments.addAll(link.jvmArguments(row));
        return arguments.toArray(new String[0]);
    }

    static String limited(final String what, final Duration limit) {
        return what + " was ended at its time limit of " + limit.toSeconds()
                + " s: jmh.log in the run folder has its output; '-- -to TIME' sets the limit of an iteration";
    }

    private JmhLog openLog(final boolean isAlone) {
        try {
            final OutputStream file =
                    Files.newOutputStream(folder.jmhLog(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return new JmhLog(folder.redaction().filter(new BufferedOutputStream(file, LOG_BUFFER_BYTES)), isAlone);
        } catch (final IOException e) {
            // Results matter more. On a full disk they cannot be kept either, and that is said.
            return new JmhLog(OutputStream.nullOutputStream(), false);
        }
    }
}
