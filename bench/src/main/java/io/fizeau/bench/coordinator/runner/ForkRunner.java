package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.SliceSettings;
import io.fizeau.bench.coordinator.doctor.CoreToCoreProbe;
import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.plan.Profile;
import io.fizeau.bench.coordinator.plan.Slicing;
import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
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

/** The launcher of one variant's JMH forks. It logs JMH's output and kills forks that hang. Used by one thread. */
public final class ForkRunner implements AutoCloseable {
    /** The time by which a fork may exceed its iterations before it counts as hung. */
    private static final Duration FORK_TIMEOUT_MARGIN = Duration.ofMinutes(2);
    /**
     * The time by which an iteration may exceed its planned duration before JMH interrupts it. The first one also
     * starts client and server.
     */
    private static final int ITERATION_TIMEOUT_MARGIN_S = 60;

    private static final int CONNECTS_PER_SECOND = 50;

    private static final String CORE_TO_CORE_NOTE = "coreToCoreNs";
    private static final String CPU_PATTERN = "\\d{1,4}";

    /** Makes a JVM write a CDS archive of its loaded classes on exit. */
    private static final String ARCHIVE_CLASSES_OPTION = "-XX:ArchiveClassesAtExit=";

    private static final long CDS_TRAINING_MS = 50;

    /** The time that a slice waits for its turn counts towards JMH's limit, so {@link SliceGroup} enforces its own. */
    private static final Duration SLICED_ITERATION_TIMEOUT = Duration.ofDays(1);

    /** After a reset, JMH's link would send all class descriptors and parameters again in the middle of the slices. */
    private static final String NO_LINK_RESETS = JmhJson.LINK_RESET_OPTION + Integer.MAX_VALUE;

    /** Holds the whole output of a sliced fork, so that the outputs of a group do not mix. */
    private static final int LOG_BUFFER_BYTES = 256 << 10;

    private final Profile profile;
    private final JmhArguments jmh;
    private final RunFolder folder;
    private final RunLink link;
    private final ForkLaunch launch;
    private final ForkNotes notes = new ForkNotes();
    private List<String> cdsFlags = List.of(); // Set by archiveClasses.

    /**
     * Creates a runner.
     *
     * @param profile supplies the iteration times that the JMH arguments do not set.
     * @param folder receives logs and histograms.
     * @param link the link that the forks use; the caller keeps ownership.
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
     * Creates a CDS archive with a short, discarded fork, so that later forks start faster. Does nothing if the class
     * path has directories, which HotSpot cannot archive, or if the fork would leave traces or profiler output.
     *
     * @param row the row of the training fork. Other forks benefit from the classes that they share with it.
     */
    public void archiveClasses(final PlannedRow row) {
        final String classes = launch.classPath();
        if (folder.traces(0).isPresent()
                || !jmh.options().getProfilers().isEmpty()
                || Stream.of(classes.split(File.pathSeparator))
                        .anyMatch(entry -> !Files.isRegularFile(Path.of(entry)))) {
            return;
        }
        final Path archive = notes.directory().resolve("classes.jsa");
        cdsFlags = List.of(ARCHIVE_CLASSES_OPTION + archive);
        run(
                row,
                0,
                options(row, 0, notes.directory(), Optional.empty())
                        .warmupIterations(0)
                        .measurementIterations(1)
                        .measurementTime(TimeValue.milliseconds(CDS_TRAINING_MS))
                        .build());
        cdsFlags = new ArrayList<>();
        if (Files.exists(archive)) {
            cdsFlags.addAll(BenchmarkJvm.cdsFlags(archive));
        }
    }

    /**
     * Runs a row in one fork, without slices. Repeats the fork if the run was suspended meanwhile.
     *
     * @param index the fork's position in execution order, which names its histograms.
     * @param round the zero-based round, which determines the seed of an impaired link.
     * @return the outcome. A failed fork does not throw.
     */
    public ForkOutcome run(final PlannedRow row, final int index, final int round) {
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

    private ForkOutcome run(final PlannedRow row, final int round, final Options options) {
        final Instant startedAt = Instant.now();
        try {
            link.beforeFork(row, round);
        } catch (final RuntimeException e) {
            return outcome(notes.file(), null, RunningFork.reason(e), startedAt).withNotes(link.afterFork());
        }
        final Duration timeout = forkTimeout(row);
        final RunningFork fork = new RunningFork(options, launch, openLog(true), true, timeout, () -> {});
        final boolean isOnTime;
        try (fork) {
            isOnTime = fork.awaitExit(timeout.minus(Duration.between(startedAt, Instant.now())));
        }
        final String failure = !isOnTime
                ? RunningFork.timeoutMessage("the fork", timeout)
                : fork.hasIterationTimedOut()
                        ? RunningFork.timeoutMessage("an iteration", iterationTimeout(row))
                        : fork.failure();
        final RunResult result = fork.result();
        final ForkOutcome outcome =
                outcome(notes.file(), result == null ? null : JmhJson.memoize(result), failure, startedAt);
        return outcome.withNotes(link.afterFork())
                .withNotes(coreToCoreNotes(
                        outcome.notes().getOrDefault("clientCpu", ""),
                        outcome.notes().getOrDefault("serverCpu", "")));
    }

    /**
     * Launches a row's fork for a {@link SliceGroup}. The caller closes it.
     *
     * @param index the fork's position in execution order, which names its files.
     * @param whileLaunching runs periodically while this method blocks.
     * @throws IOException if its control socket cannot be created.
     */
    SlicedFork launchSliced(final PlannedRow row, final int index, final Slicing slicing, final Runnable whileLaunching)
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
                .timeout(TimeValue.seconds(SLICED_ITERATION_TIMEOUT.toSeconds()))
                .build();
        return new SlicedFork(
                settings.socket(),
                () -> new RunningFork(options, launch, openLog(false), false, forkTimeout(row), whileLaunching),
                forkTimeout(row),
                iterationTimeout(row),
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
                ForkNotes.readAndDelete(notesFile),
                ForkNotes.readAndDeleteNoise(notesFile),
                notes.server(),
                startedAt,
                Instant.now());
    }

    /** Measures the core-to-core latency if client and server were pinned to different CPUs. */
    private static Map<String, String> coreToCoreNotes(final String client, final String server) {
        if (!client.matches(CPU_PATTERN) || !server.matches(CPU_PATTERN) || client.equals(server)) {
            return Map.of();
        }
        try (CoreToCoreProbe probe = new CoreToCoreProbe(
                new CpuPlacement(OptionalInt.of(Integer.parseInt(client)), OptionalInt.of(Integer.parseInt(server))))) {
            final long roundTripNs = probe.roundTripNs();
            return roundTripNs == 0 ? Map.of() : Map.of(CORE_TO_CORE_NOTE, Long.toString(roundTripNs));
        }
    }

    private ChainedOptionsBuilder options(
            final PlannedRow row, final int index, final Path histograms, final Optional<SliceSettings> slices) {
        final Options userOptions = jmh.options();
        final Suite suite = Suites.forPlanning(row.benchmark());
        final ChainedOptionsBuilder options = new OptionsBuilder()
                .parent(userOptions)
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
                .jvmArgsAppend(appendedJvmArgs(row, index, slices))
                .timeout(TimeValue.milliseconds(iterationTimeout(row).toMillis()));
        // Added first, so that its allocations at iteration boundaries are not attributed to the benchmark.
        options.addProfiler(NoiseProfiler.class);
        row.params().forEach((name, value) -> options.param(name, value));
        // JMH's GC profiler would divide by the time that a slice waits for its turn.
        if (slices.isEmpty()
                && userOptions.getProfilers().stream()
                        .noneMatch(profiler -> profiler.getKlass().equals("gc"))) {
            options.addProfiler(GCProfiler.class);
        }
        options.addProfiler(ServerProfiler.class);
        options.addProfiler(LatencyProfiler.class, "hlog=" + histograms + ";prefix=" + RunFolder.forkPrefix(index));
        return options;
    }

    /** Includes the planned duration, because JMH's timeout counts from the start of the iteration. */
    private Duration iterationTimeout(final PlannedRow row) {
        final org.openjdk.jmh.util.Optional<TimeValue> userTimeout =
                jmh.options().getTimeout();
        return userTimeout.hasValue()
                ? Duration.ofMillis(userTimeout.get().convertTo(TimeUnit.MILLISECONDS))
                : jmh.longestIteration(profile, Suites.forPlanning(row.benchmark()))
                        .plus(OpenLoopParams.maxOverrun(row.params()))
                        .plus(warmUpLimit(row))
                        .plusSeconds(ITERATION_TIMEOUT_MARGIN_S + connectingSeconds(row));
    }

    private Duration warmUpLimit(final PlannedRow row) {
        return jmh.warmUpLimit(profile, Suites.forPlanning(row.benchmark()));
    }

    private Duration forkTimeout(final PlannedRow row) {
        final Duration planned = jmh.forkTime(profile, Suites.forPlanning(row.benchmark()))
                .plus(OpenLoopParams.maxOverrun(row.params())
                        .multipliedBy(jmh.iterations(Suites.forPlanning(row.benchmark()))));
        final Duration userTimeout = jmh.options().getTimeout().hasValue()
                ? iterationTimeout(row).multipliedBy(jmh.iterations(Suites.forPlanning(row.benchmark())))
                : Duration.ZERO;
        return (planned.compareTo(userTimeout) > 0 ? planned : userTimeout)
                .plus(warmUpLimit(row))
                .plus(FORK_TIMEOUT_MARGIN)
                .plusSeconds(connectingSeconds(row));
    }

    /** Ten thousand TLS handshakes take a minute or more. */
    private static int connectingSeconds(final PlannedRow row) {
        return row.connections() / CONNECTS_PER_SECOND;
    }

    private String[] appendedJvmArgs(final PlannedRow row, final int index, final Optional<SliceSettings> slices) {
        final List<String> arguments = new ArrayList<>();
        // First: JvmCommand treats this property as the end of the options that servers inherit.
        arguments.add(
                "-D" + BenchProperties.NOTES_PROPERTY + '=' + (slices.isPresent() ? notes.file(index) : notes.file()));
        slices.ifPresent(settings -> arguments.addAll(List.of(settings.jvmArgument(), NO_LINK_RESETS)));
        if (!warmUpLimit(row).isZero()) {
            arguments.add("-D" + BenchProperties.WARM_UP_LIMIT_MS_PROPERTY + '='
                    + warmUpLimit(row).toMillis());
        }
        arguments.addAll(cdsFlags);
        arguments.addAll(PluginLoader.jvmArguments(launch.plugins()));
        folder.traces(index).ifPresent(path -> arguments.add("-D" + TraceSettings.DIRECTORY_PROPERTY + '=' + path));
        arguments.addAll(link.jvmArguments(row));
        return arguments.toArray(new String[0]);
    }

    private JmhLog openLog(final boolean isAlone) {
        try {
            final OutputStream file =
                    Files.newOutputStream(folder.jmhLog(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return new JmhLog(folder.redaction().filter(new BufferedOutputStream(file, LOG_BUFFER_BYTES)), isAlone);
        } catch (final IOException e) {
            // Results matter more than the log. On a full disk, writing them fails too and is reported.
            return new JmhLog(OutputStream.nullOutputStream(), false);
        }
    }
}
