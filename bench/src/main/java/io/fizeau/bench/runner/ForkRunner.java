package io.fizeau.bench.runner;

import io.fizeau.bench.doctor.ProcessorDistance;
import io.fizeau.bench.fixture.OpenLoopTrial;
import io.fizeau.bench.jmh.LatencyProfiler;
import io.fizeau.bench.jmh.NoiseProfiler;
import io.fizeau.bench.jmh.ServerProfiler;
import io.fizeau.bench.pin.PinnedThreads;
import io.fizeau.bench.plan.JmhArguments;
import io.fizeau.bench.plan.Profile;
import io.fizeau.bench.plan.Row;
import io.fizeau.bench.runfolder.JmhJson;
import io.fizeau.bench.runfolder.RunFolder;
import io.fizeau.bench.runner.ForkJvm.ForkBuild;
import io.fizeau.bench.runner.ForkJvm.ForkNotes;
import io.fizeau.bench.runner.Interruption.Children;
import io.fizeau.bench.runner.RunRecord.ForkOutcome;
import io.fizeau.bench.settings.BenchProperties;
import io.fizeau.bench.settings.BenchmarkJvm;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import io.fizeau.transports.datagram.trace.TraceSettings;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.openjdk.jmh.util.Optional;

/**
 * Has JMH run one row in one fork. JMH's own output goes to a log. A fork that does not end is ended. Used by one thread.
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

    /** How JMH begins its message when a fork's JVM ended without a word to it. */
    private static final String JVM_ENDED = "Forked VM failed with exit code";

    private final Profile profile;
    private final JmhArguments jmh;
    private final RunFolder folder;
    private final RunLink link;
    private final ForkBuild build;
    private final ForkNotes notes = new ForkNotes();
    private List<String> classFlags = List.of(); // by archiveClasses
    private final ScheduledExecutorService watchdog =
            Executors.newSingleThreadScheduledExecutor(task -> PinnedThreads.daemon("watchdog", task));

    /**
     * Creates a runner.
     *
     * @param profile how long iterations are, where the arguments do not say.
     * @param jmh what JMH is given.
     * @param folder where logs and histograms go.
     * @param link what the forks send through; stays the caller's.
     * @param build whose classes the forks have.
     */
    public ForkRunner(
            final Profile profile,
            final JmhArguments jmh,
            final RunFolder folder,
            final RunLink link,
            final ForkBuild build) {
        this.profile = profile;
        this.jmh = jmh;
        this.folder = folder;
        this.link = link;
        this.build = build;
    }

    /**
     * Has the forks that follow start faster. They map the classes that one fork, whose figures are not kept, has loaded. Does nothing where
     * classes come from folders, because HotSpot archives none of those; and where a fork leaves more than figures, such as traces or what a
     * profiler of the user's writes.
     *
     * @param row what this fork does for a moment; others start the faster the more classes it shares with them.
     */
    public void archiveClasses(final Row row) {
        final String classes =
                build.classPath().isEmpty() ? BenchProperties.read().classPath() : build.classPath();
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
                options(row, 0, notes.directory())
                        .warmupIterations(0)
                        .measurementIterations(1)
                        .measurementTime(TimeValue.milliseconds(LOADING_MS))
                        .build());
        classFlags = new ArrayList<>();
        if (Files.exists(archive)) {
            classFlags.addAll(BenchmarkJvm.mappingClassesOf(archive));
            classFlags.add("-D" + BenchProperties.CLASS_ARCHIVE + '=' + archive);
        }
    }

    /**
     * Runs a row once.
     *
     * @param row what to measure.
     * @param index the fork's place in the order run, which its histograms are named after.
     * @param round its round, from 0, which decides about the seed of a bad link.
     * @return what became of it; a fork that fails throws nothing.
     */
    public ForkOutcome run(final Row row, final int index, final int round) {
        return run(row, round, options(row, index, folder.histograms()).build());
    }

    private ForkOutcome run(final Row row, final int round, final Options options) {
        final Instant startedAt = Instant.now();
        final Duration deadline = forkLimit(row);
        final AtomicBoolean isLate = new AtomicBoolean();
        final ScheduledFuture<?> late = watchdog.schedule(
                () -> {
                    isLate.set(true);
                    Children.end();
                },
                deadline.toMillis(),
                TimeUnit.MILLISECONDS);
        final JmhLog log = openLog();
        try (log) {
            link.before(row, round);
            final Runner jmhRunner =
                    new Runner(options, OutputFormatFactory.createFormatInstance(log, VerboseMode.NORMAL));
            final RunResult result = JmhJson.computed(build.call(jmhRunner::runSingle));
            return outcome(result, "", startedAt);
        } catch (final RunnerException | RuntimeException e) {
            if (isLate.get()) {
                return outcome(null, limited("the fork", deadline), startedAt);
            }
            if (log.isTimedOut) {
                return outcome(null, limited("an iteration", iterationLimit(row)), startedAt);
            }
            final String reason = reason(e);
            return outcome(null, reason.startsWith(JVM_ENDED) ? log.reasonOfExit() : reason, startedAt);
        } finally {
            late.cancel(false);
        }
    }

    @Override
    public void close() {
        watchdog.shutdownNow();
        notes.close();
    }

    private ForkOutcome outcome(final @Nullable RunResult result, final String reason, final Instant startedAt) {
        final Map<String, String> told = notes.take();
        return new ForkOutcome(result, reason, told, notes.takeNoise(), notes.server(), startedAt, Instant.now())
                .withNotes(link.after())
                .withNotes(distance(told.getOrDefault("clientCpu", ""), told.getOrDefault("serverCpu", "")));
    }

    /** Of the processors of both ends, if each was pinned to one. */
    private static Map<String, String> distance(final String client, final String server) {
        if (!client.matches(CPU) || !server.matches(CPU) || client.equals(server)) {
            return Map.of();
        }
        final OptionalDouble roundTripNs =
                ProcessorDistance.roundTripNs(Integer.parseInt(client), Integer.parseInt(server));
        return roundTripNs.isEmpty()
                ? Map.of()
                : Map.of(DISTANCE, Long.toString(Math.round(roundTripNs.getAsDouble())));
    }

    private ChainedOptionsBuilder options(final Row row, final int index, final Path histograms) {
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
                .jvmArgsAppend(appended(given, row, index))
                .timeout(TimeValue.milliseconds(iterationLimit(row).toMillis()));
        // Outermost, because what it allocates at the edges is not the benchmark's.
        options.addProfiler(NoiseProfiler.class);
        if (!given.getJvmArgs().hasValue()) {
            build.jvmArguments(row.benchmark()).ifPresent(flags -> options.jvmArgs(flags.toArray(new String[0])));
        }
        row.params().forEach((name, value) -> options.param(name, value));
        if (given.getProfilers().stream()
                .noneMatch(profiler -> profiler.getKlass().equals("gc"))) {
            options.addProfiler(GCProfiler.class);
        }
        options.addProfiler(ServerProfiler.class);
        options.addProfiler(LatencyProfiler.class, "hlog=" + histograms + ";prefix=" + RunFolder.forkPrefix(index));
        return options;
    }

    /** JMH counts it from the iteration's start, so its planned time is in it. */
    private Duration iterationLimit(final Row row) {
        final Optional<TimeValue> given = jmh.options().getTimeout();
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

    private String[] appended(final Options given, final Row row, final int index) {
        final List<String> arguments = new ArrayList<>(given.getJvmArgsAppend().orElse(List.of()));
        arguments.add(notes.jvmArgument());
        if (!warmUpLimit(row).isZero()) {
            arguments.add("-D" + BenchProperties.WARM_UP_LIMIT_MS + '='
                    + warmUpLimit(row).toMillis());
        }
        arguments.addAll(classFlags);
        arguments.addAll(PluginLoader.jvmArguments(build.plugins()));
        folder.traces(index).ifPresent(path -> arguments.add("-D" + TraceSettings.DIRECTORY + '=' + path));
        arguments.addAll(link.jvmArguments(row));
        return arguments.toArray(new String[0]);
    }

    private static String limited(final String what, final Duration limit) {
        return what + " was ended at its time limit of " + limit.toSeconds()
                + " s: jmh.log in the run folder has its output; '-- -to TIME' sets the limit of an iteration";
    }

    private JmhLog openLog() {
        try {
            final OutputStream file =
                    Files.newOutputStream(folder.jmhLog(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return new JmhLog(folder.redaction().filter(new BufferedOutputStream(file)));
        } catch (final IOException e) {
            // Results matter more. On a full disk they cannot be kept either, and that is said.
            return new JmhLog(OutputStream.nullOutputStream());
        }
    }

    /**
     * The deepest message, for it is the cause: JMH wraps what a benchmark threw several times over, partly as suppressed
     * exceptions.
     */
    private static String reason(final Throwable thrown) {
        final Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        final Deque<Throwable> queue = new ArrayDeque<>(List.of(thrown));
        Throwable deepest = thrown;
        while (!queue.isEmpty()) {
            final Throwable next = queue.poll();
            if (seen.add(next)) {
                if (next instanceof TransportException) {
                    return oneLine(String.valueOf(next.getMessage()));
                }
                deepest = next;
                if (next.getCause() != null) {
                    queue.add(next.getCause());
                }
                queue.addAll(List.of(next.getSuppressed()));
            }
        }
        final String message = deepest.getMessage();
        return oneLine(message == null ? deepest.getClass().getName() : message);
    }

    private static String oneLine(final String text) {
        return text.lines().findFirst().orElse("").strip();
    }

    /** JMH's output of one fork. What JMH says nowhere else is picked out of it. Used by one thread. */
    private static final class JmhLog extends PrintStream {
        private boolean isTimedOut; // by print
        private String exitStatus = ""; // by println
        private final List<String> lastLines = new ArrayList<>();

        JmhLog(final OutputStream to) {
            super(to, true, StandardCharsets.UTF_8);
        }

        @Override
        public void print(final @Nullable String text) {
            isTimedOut |= text != null && text.startsWith("(benchmark timed out");
            super.print(text);
        }

        @Override
        public void println(final @Nullable String line) {
            super.println(line);
            if (line == null) {
                return;
            }
            if (line.startsWith("<forked VM failed with exit code ")) {
                exitStatus = line.replaceAll("\\D+", "");
            } else if (!exitStatus.isEmpty() && !line.startsWith("<") && BenchmarkJvm.saysSomething(line)) {
                // The last lines of the fork's output and errors follow.
                lastLines.add(line.strip());
            }
        }

        /** Of a JVM that could not start, or crashed: the first error and the line behind it, which names it. */
        String reasonOfExit() {
            int first = 0;
            while (first < lastLines.size() && !lastLines.get(first).matches("(?i).*\\berror\\b.*")) {
                first++;
            }
            final List<String> found = first < lastLines.size()
                    ? lastLines.subList(first, Math.min(lastLines.size(), first + 2))
                    : lastLines.subList(Math.max(0, lastLines.size() - 1), lastLines.size());
            return "the fork's JVM ended with exit status " + exitStatus + ": "
                    + (found.isEmpty() ? "it said nothing" : String.join(": ", found))
                    + BenchmarkJvm.optionsFromOutside();
        }
    }
}
