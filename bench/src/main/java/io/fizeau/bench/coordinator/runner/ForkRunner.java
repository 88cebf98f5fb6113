package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.pin.CoreToCoreLatency;
import io.fizeau.bench.common.profile.ProcessProfiler;
import io.fizeau.bench.common.profile.ProfiledFork;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.SliceSettings;
import io.fizeau.bench.common.stall.SafepointLog;
import io.fizeau.bench.coordinator.link.RunLink;
import io.fizeau.bench.coordinator.plan.ForkPlan;
import io.fizeau.bench.coordinator.plan.ForkSharing;
import io.fizeau.bench.coordinator.plan.ForkTiming;
import io.fizeau.bench.coordinator.plan.Slicing;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.coordinator.plan.WindowOffsets;
import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.source.JmhLog;
import io.fizeau.bench.engine.ForkLauncher;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.GroupMember;
import io.fizeau.bench.engine.JobControl;
import io.fizeau.bench.engine.MemoizedResults;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.SlicedFork;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.fixture.Priming;
import io.fizeau.bench.fork.fixture.RequestTrial;
import io.fizeau.bench.jmh.EventLoopExecutor;
import io.fizeau.bench.jmh.FlameGraphProfiler;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.LatencyProfiler;
import io.fizeau.bench.jmh.PauseProfiler;
import io.fizeau.bench.jmh.ServerProfiler;
import io.fizeau.bench.protocol.ForkFiles;
import io.fizeau.bench.protocol.ForkReport;
import io.fizeau.bench.protocol.SweepStep;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.PlannedTimes;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.Metrics;
import io.fizeau.transports.link.HarnessProperty;
import io.fizeau.transports.link.NamedJava;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** The launcher of one variant's JMH forks. It logs JMH's output and kills forks that hang. Used by one thread. */
public final class ForkRunner implements ForkLauncher, AutoCloseable {
    /** The time by which a fork may exceed its iterations before it counts as hung. */
    private static final Duration FORK_TIMEOUT_MARGIN = Duration.ofMinutes(2);
    /**
     * The time by which an iteration may exceed its planned duration before JMH interrupts it. The first one also
     * starts client and server.
     */
    private static final int ITERATION_TIMEOUT_MARGIN_S = 60;

    private static final int CONNECTS_PER_SECOND = 50;

    /**
     * JMH's iteration timeout for sliced forks, which is effectively disabled. JMH would count the time that a fork
     * spends waiting for its next slice, so the engine enforces the timeout instead.
     */
    private static final Duration SLICED_ITERATION_TIMEOUT = Duration.ofDays(1);

    /**
     * Disables the resets of the object stream between JMH and a fork. After a reset, JMH would send all class
     * descriptors and parameters again while slices are being measured.
     */
    private static final String NO_LINK_RESETS = JmhJson.LINK_RESET_OPTION + Integer.MAX_VALUE;

    /** JMH would wait 30 s for threads that a plug-in has leaked. The fork has already reported them. */
    public static final List<String> SHORT_SHUTDOWN =
            List.of(JmhJson.SHUTDOWN_OPTION + "=1", JmhJson.SHUTDOWN_OPTION + ".step=1");

    /** Slower responses would mostly complete after their short slice, where their time is not measured. */
    private static final double MAX_SLICED_TAIL_NS = 30e6;

    private final Function<PlannedRow, ForkPlan> forks;
    private final RunFolder folder;
    private final RunLink link;
    private final ForkLaunch launch;
    private final WarmClients clients;
    private final ForkNotes notes = new ForkNotes();
    private final Map<PlannedRow, Path> classLogDirectories = new HashMap<>();
    private final Map<PlannedRow, Map<Note, String>> libraryNotes = new HashMap<>();
    private List<String> cdsFlags = List.of(); // Set by use.
    private int slicedCount; // names the socket and the notes of each sliced fork

    /**
     * Creates a runner.
     *
     * @param forks returns how a row's forks run.
     * @param folder receives logs and packet captures.
     * @param link the link that the forks use; the caller keeps ownership.
     * @param clients measure the rows with a fixed request; all variants share them, and the caller keeps ownership.
     */
    public ForkRunner(
            final Function<PlannedRow, ForkPlan> forks,
            final RunFolder folder,
            final RunLink link,
            final ForkLaunch launch,
            final WarmClients clients) {
        this.clients = clients;
        this.forks = forks;
        this.folder = folder;
        this.link = link;
        this.launch = launch;
    }

    /** Makes later forks and their servers start from an archive that their JVM accepts. */
    void use(final CdsArchive archive) {
        cdsFlags = BenchmarkJvm.cdsFlags(archive.file());
    }

    @Override
    public ForkOutcome run(final PlannedRow row, final int round) {
        return Objects.requireNonNull(runShared(List.of(row), round).get(row));
    }

    /** Repeats the fork if the run was suspended meanwhile. The round determines the seeds and the window offset. */
    @Override
    public Map<PlannedRow, ForkOutcome> runShared(final List<PlannedRow> rows, final int round) {
        final PlannedRow row = rows.get(0);
        final SharedFork fork = new SharedFork(ForkSharing.forks(rows, forks).get(0));
        final int partCount = fork.rows().size();
        final ForkOutcome outcome = JobControl.repeatIfSuspended(() -> {
            final Path directory = notes.newDirectory();
            final Options options =
                    fork.options(options(row, directory, partCount, round, notes.file(), List.of(), false)
                            .build());
            return run(row, round, options, forkTimeout(row).multipliedBy(partCount))
                    .withFiles(ForkFiles.resultFiles(directory));
        });
        final Optional<byte[]> capture = round == 0 ? link.capture(row) : Optional.empty();
        final Map<Note, String> captureNote = capture.map(
                        bytes -> Map.of(Notes.PACKET_CAPTURE, folder.writeCapture(fork.name(), bytes)))
                .orElse(Map.of());
        return fork.split(outcome.withNotes(captureNote), notes.takePartFindings());
    }

    /**
     * Runs a row in one profiled fork, which writes no results or histograms. Repeats the fork if the run was
     * suspended meanwhile.
     *
     * @param round the zero-based round, which determines the seed of an impaired link.
     * @throws TransportException if the fork fails or returns no profile.
     */
    ProfiledFork profile(final PlannedRow row, final int round) {
        final Options options = baseOptions(row, ProcessProfiler.JVM_OPTIONS)
                .jvmArgsAppend(appendedJvmArgs(row, round, notes.file(), List.of()))
                .addProfiler(FlameGraphProfiler.class)
                .build();
        final ForkOutcome outcome = JobControl.repeatIfSuspended(() -> run(row, round, options));
        final Optional<ProfiledFork> profile = notes.readAndDeleteProfile();
        if (!outcome.isOk() || profile.isEmpty()) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    outcome.isOk() ? "the benchmark counted no messages" : outcome.reason());
        }
        return profile.get();
    }

    private ForkOutcome run(final PlannedRow row, final int round, final Options options) {
        return run(row, round, options, forkTimeout(row));
    }

    private ForkOutcome run(final PlannedRow row, final int round, final Options options, final Duration timeout) {
        notes.takePartFindings(); // those of a discarded fork
        final Instant startedAt = Instant.now();
        try {
            link.beforeFork(row, round);
        } catch (final RuntimeException e) {
            return outcomeFactory(row, notes.file())
                    .create(null, FailureReason.of(e), startedAt)
                    .withNotes(link.afterFork());
        }
        if (WorkloadLabel.isRequest(row.params())) {
            return clients.run(new WarmClients.Request(
                            row, options, launch, folder, timeout, outcomeFactory(row, notes.file())))
                    .withNotes(link.afterFork());
        }
        final RunningFork fork = new RunningFork(
                options,
                launch,
                JmhLog.open(folder, true),
                Optional.of(_ -> {}),
                timeout,
                () -> {},
                outcomeFactory(row, notes.file()));
        final boolean hasExitedInTime;
        try (fork) {
            hasExitedInTime = fork.awaitExit(timeout.minus(Duration.between(startedAt, Instant.now())));
        }
        final ForkOutcome outcome = fork.outcome().withNotes(link.afterFork());
        final RunResult result = outcome.result();
        if (result != null) {
            return outcome.withNotes(CoreToCoreLatency.noteAfterFork(outcome.notes()))
                    .withResult(MemoizedResults.memoize(result), "");
        }
        if (!hasExitedInTime) {
            return outcome.withResult(null, ForkOutcome.timeoutReason("the fork", timeout));
        }
        return fork.hasIterationTimedOut()
                ? outcome.withResult(null, ForkOutcome.timeoutReason("an iteration", iterationTimeout(row)))
                : outcome;
    }

    @Override
    public GroupMember launchSliced(final PlannedRow row, final boolean isBlock, final Runnable idleTask)
            throws IOException {
        final int index = ++slicedCount;
        final Path directory = notes.newDirectory();
        final Slicing slicing = isBlock ? Slicing.inBlocks(timing(row)) : Slicing.of(timing(row));
        final SliceSettings settings = new SliceSettings(
                slicing.warmUpSlices(),
                slicing.slicesPerInterval(),
                isBlock,
                notes.directory().resolve(index + ".sock"));
        final ChainedOptionsBuilder options = options(
                        row, directory, 1, 0, notes.file(index), List.of(settings.jvmArgument(), NO_LINK_RESETS), true)
                .warmupIterations(slicing.warmUpSlices())
                .warmupTime(ForkTiming.timeValue(slicing.warmUpTime()))
                .measurementIterations(slicing.slices())
                .measurementTime(ForkTiming.timeValue(slicing.sliceTime()))
                .timeout(TimeValue.seconds(SLICED_ITERATION_TIMEOUT.toSeconds()));
        final PlannedTimes times =
                timing(row).stored().withWarmUp(slicing.warmUpTime().multipliedBy(slicing.warmUpSlices()));
        final RunningFork.ForkOutcomeFactory outcomes =
                (result, failure, startedAt) -> outcomeFactory(row, notes.file(index))
                        .create(result, failure, startedAt)
                        .withNotes(times.note())
                        .withFiles(ForkFiles.resultFiles(directory));
        final Duration timeout = forkTimeout(row);
        return new SlicedFork(
                settings.socket(),
                () -> WorkloadLabel.isRequest(row.params())
                        ? clients.start(
                                new WarmClients.Request(
                                        row,
                                        options.verbosity(VerboseMode.SILENT).build(),
                                        launch,
                                        folder,
                                        timeout,
                                        outcomes),
                                idleTask)
                        : new RunningFork(
                                options.build(),
                                launch,
                                JmhLog.open(folder, false),
                                Optional.empty(),
                                timeout,
                                idleTask,
                                outcomes),
                timeout,
                iterationTimeout(row),
                slicing.sliceTime(),
                coreToCoreProbe(notes.file(index)));
    }

    /** Starts the fork of a warm search, which takes its steps from a directory and writes the files of each iteration there. */
    RunningFork launchWarm(
            final PlannedRow row,
            final Path directory,
            final int round,
            final int iterations,
            final Consumer<IterationResult> measurements) {
        final Options options = options(
                        row,
                        directory,
                        iterations,
                        round,
                        notes.file(),
                        List.of(HarnessProperty.STEPS.option(directory)),
                        false)
                .measurementIterations(iterations)
                .measurementTime(ForkTiming.timeValue(SweepStep.LEAD_IN))
                .timeout(TimeValue.seconds(SLICED_ITERATION_TIMEOUT.toSeconds()))
                .build();
        return new RunningFork(
                options,
                launch,
                JmhLog.open(folder, true),
                Optional.of(measurements),
                forkTimeout(row),
                () -> {},
                outcomeFactory(row, notes.file()));
    }

    /** Returns a result with what the running fork of {@link #launchWarm} has reported. */
    ForkOutcome outcomeSoFar(final RunResult result, final Instant startedAt) {
        final ForkReport report = ForkReport.peek(notes.file());
        return new ForkOutcome(
                result,
                "",
                report.notes(),
                report.findings(),
                notes.serverMetadata(),
                List.of(),
                startedAt,
                Instant.now());
    }

    /** Creates a directory that is deleted with this runner. */
    Path newDirectory() {
        return notes.newDirectory();
    }

    /** A fork reports its CPUs before its first slice. */
    private static LongSupplier coreToCoreProbe(final Path notesFile) {
        final Map<Note, String> reported = new HashMap<>();
        return () -> {
            if (reported.isEmpty()) {
                reported.putAll(ForkReport.peek(notesFile).notes());
            }
            return CoreToCoreLatency.roundTripNs(reported);
        };
    }

    @Override
    public boolean hasBlocks(final PlannedRow row) {
        return WorkloadLabel.isRequest(row.params());
    }

    /** A server has a CPU time only if it consists of the client's descendants, which can be stopped. */
    @Override
    public boolean needsBlocks(final PlannedRow row, final ForkOutcome lone) {
        final Map<String, ?> metrics = Objects.requireNonNull(lone.result()).getSecondaryResults();
        final boolean toleratesShortSlices = metrics.containsKey(Metrics.PROCESS_CPU.id())
                && metrics.get(IterationMetrics.SERVICE + ":p99.9") instanceof Result<?> tail
                && tail.getScore() <= MAX_SLICED_TAIL_NS;
        return hasBlocks(row) && !toleratesShortSlices;
    }

    @Override
    public void close() {
        notes.close();
    }

    private RunningFork.ForkOutcomeFactory outcomeFactory(final PlannedRow row, final Path notesFile) {
        return (result, failure, startedAt) -> {
            final ForkReport report = ForkReport.take(notesFile);
            report.putAll(timing(row).stored().note());
            if (result != null) {
                report.putAll(libraryNotes.computeIfAbsent(row, this::readLibraryNotes));
            }
            return new ForkOutcome(
                    result,
                    result == null ? folder.redaction().maskOutput(failure) : "",
                    report.notes(),
                    report.findings(),
                    notes.serverMetadata(),
                    List.of(),
                    startedAt,
                    Instant.now());
        };
    }

    private Map<Note, String> readLibraryNotes(final PlannedRow row) {
        try {
            return launch.swap().notes(classLogDirectory(row));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read which libraries were loaded: " + e.getMessage(), e);
        }
    }

    private Path classLogDirectory(final PlannedRow row) {
        return classLogDirectories.computeIfAbsent(row, any -> notes.newDirectory());
    }

    private ChainedOptionsBuilder baseOptions(final PlannedRow row, final List<String> extraJvmArgs) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        final ChainedOptionsBuilder options = timing(row)
                .applyTo(new OptionsBuilder())
                .parent(forks.apply(row).options())
                .include('^' + Pattern.quote(row.benchmark()) + '$')
                .forks(1)
                .warmupForks(0)
                .shouldFailOnError(true)
                .jvm(launch.java(row.benchmark()))
                .jvmArgsPrepend(prependedJvmArgs(row))
                .jvmArgs(Stream.concat(launch.jvmArgs(row.benchmark()).stream(), extraJvmArgs.stream())
                        .toArray(String[]::new))
                .timeout(TimeValue.milliseconds(iterationTimeout(row).toMillis()));
        row.params().forEach((name, value) -> options.param(name, value));
        if (TransportSuites.recordsEachRoundTrip(suite)) {
            // In sample mode, JMH would build and serialize a second histogram after each slice.
            options.mode(Mode.AverageTime);
        }
        suite.operationsPerInvocation(link.path().ofRow(row.params()), row.params())
                .ifPresent(options::operationsPerInvocation);
        if (WorkloadLabel.isRequest(row.params()) && suite.equals(TransportSuites.ONE_WAY)) {
            options.operationsPerInvocation(
                    RequestTrial.window(launch.pluginTransport(row).orElseThrow()));
        }
        return options;
    }

    private String[] prependedJvmArgs(final PlannedRow row) {
        final List<String> arguments = new ArrayList<>(NamedJava.forkOptions(launch.java()));
        if (WorkloadLabel.isRequest(row.params())) {
            arguments.addAll(BenchmarkJvm.STABLE_CLIENT_CODE);
        }
        return arguments.toArray(String[]::new);
    }

    /** The fork writes the files of each of its parts into the directory, with the part's number as their prefix. */
    private ChainedOptionsBuilder options(
            final PlannedRow row,
            final Path directory,
            final int partCount,
            final int round,
            final Path notesFile,
            final List<String> ownJvmArgs,
            final boolean isSliced) {

        final ChainedOptionsBuilder options =
                baseOptions(row, List.of()).jvmArgsAppend(appendedJvmArgs(row, round, notesFile, ownJvmArgs));
        // This profiler is added first, so that its allocations at iteration boundaries are not attributed to the
        // benchmark.
        options.addProfiler(PauseProfiler.class);
        // JMH's GC profiler is omitted for sliced forks, because its rates would include the time spent waiting for the
        // next slice.

        if (!isSliced
                && forks.apply(row).options().getProfilers().stream()
                        .noneMatch(profiler -> profiler.getKlass().equals("gc"))) {
            options.addProfiler(GCProfiler.class);
        }
        options.addProfiler(ServerProfiler.class);
        final String prefixes =
                IntStream.range(0, partCount).mapToObj(Integer::toString).collect(Collectors.joining(","));
        options.addProfiler(LatencyProfiler.class, "prefix=" + prefixes + ";hlog=" + directory);
        return options;
    }

    /**
     * Returns the timeout of an iteration. It includes the planned duration, because JMH's timeout counts from the
     * start of the iteration.
     */
    private Duration iterationTimeout(final PlannedRow row) {
        final org.openjdk.jmh.util.Optional<TimeValue> userTimeout =
                forks.apply(row).options().getTimeout();
        return userTimeout.hasValue()
                ? Duration.ofMillis(userTimeout.get().convertTo(TimeUnit.MILLISECONDS))
                : timing(row)
                        .maxIterationTime()
                        .plus(maxOverrun(row))
                        .plus(timing(row).warmUpLimit())
                        .plusSeconds(ITERATION_TIMEOUT_MARGIN_S + connectTimeSeconds(row));
    }

    private Duration maxOverrun(final PlannedRow row) {
        return OpenLoopParams.maxOverrun(row.params())
                .plus(timing(row).needs().expectedIteration())
                .plus(timing(row).extensionLimit())
                .plus(timing(row).priming().multipliedBy(Priming.MAX_FACTOR))
                .plus(windowOffsets(row).range());
    }

    private WindowOffsets windowOffsets(final PlannedRow row) {
        return WindowOffsets.of(row, timing(row));
    }

    private ForkTiming timing(final PlannedRow row) {
        return forks.apply(row).timing();
    }

    Duration forkTimeout(final PlannedRow row) {
        final ForkTiming timing = timing(row);
        final Duration plannedDuration = timing.estimate().plus(maxOverrun(row).multipliedBy(timing.iterationCount()));
        final Duration userTimeout = forks.apply(row).options().getTimeout().hasValue()
                ? iterationTimeout(row).multipliedBy(timing.iterationCount())
                : Duration.ZERO;
        return Collections.max(List.of(plannedDuration, userTimeout))
                .plus(timing.warmUpLimit())
                .plus(FORK_TIMEOUT_MARGIN)
                .plusSeconds(connectTimeSeconds(row));
    }

    /**
     * Returns the extra time allowed for establishing a row's connections. Ten thousand TLS handshakes take a minute or
     * more.
     */
    private static int connectTimeSeconds(final PlannedRow row) {
        return TransportRows.connections(row) / CONNECTS_PER_SECOND;
    }

    private String[] appendedJvmArgs(
            final PlannedRow row, final int round, final Path notesFile, final List<String> ownJvmArgs) {
        final List<String> arguments = new ArrayList<>();
        arguments.add(HarnessProperty.NOTES.option(notesFile));
        arguments.addAll(ownJvmArgs);
        if (!timing(row).warmUpLimit().isZero()) {
            arguments.add(HarnessProperty.WARM_UP_LIMIT_MS.option(
                    timing(row).warmUpLimit().toMillis()));
        }
        final Duration offset = windowOffsets(row).inRound(round);
        if (!offset.isZero()) {
            arguments.add(HarnessProperty.WINDOW_OFFSET_MS.option(offset.toMillis()));
        }
        if (round > 0) {
            arguments.add(HarnessProperty.ROUND.option(round));
        }
        arguments.addAll(SHORT_SHUTDOWN);
        arguments.addAll(launch.workloadArgs());
        arguments.addAll(launch.swap().jvmOptions(classLogDirectory(row)));
        arguments.addAll(Suites.forPlanning(row.benchmark()).measuresColdJvm() ? List.of() : cdsFlags);
        arguments.add(SafepointLog.jvmOption(notes.directory()));
        arguments.addAll(PluginLoader.jvmArguments(launch.plugins()));
        if (launch.pluginTransport(row)
                .filter(transport -> transport.guarantees().ioModel().isThreadConfined())
                .isPresent()) {
            arguments.addAll(EventLoopExecutor.jvmArguments(TransportRows.transport(row)));
        }
        arguments.addAll(link.jvmArguments(row));
        return arguments.toArray(new String[0]);
    }
}
