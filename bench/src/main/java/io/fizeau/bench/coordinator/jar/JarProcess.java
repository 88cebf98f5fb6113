package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.BackgroundCpu;
import io.fizeau.bench.agent.ForkFile;
import io.fizeau.bench.agent.JmhMain;
import io.fizeau.bench.agent.WarmUpMonitor;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.source.JmhLog;
import io.fizeau.bench.coordinator.source.TemporaryWorkspace;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.ForkProcess;
import io.fizeau.bench.engine.ProcessTree;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.options.Options;

/** A JVM that runs {@link JmhMain}, and the fork that its JMH may start. Used by one thread. */
final class JarProcess implements ForkProcess {
    private static final Pattern ITERATION_LINE = Pattern.compile("(# Warmup )?Iteration +\\d+:.*");

    private static final Pattern IDENTIFIER = Pattern.compile("\\p{javaJavaIdentifierPart}+");

    private final Instant startedAt = Instant.now();
    private final Process process;
    private final ProcessTree processes;
    private final Path directory;
    private final JarFork fork;
    private final Options options;
    private final RunFolder folder;

    JarProcess(
            final Process process,
            final Path directory,
            final JarFork fork,
            final Options options,
            final RunFolder folder) {
        this.process = process;
        this.processes = new ProcessTree(List.of(process.toHandle()));
        this.directory = directory;
        this.fork = fork;
        this.options = options;
        this.folder = folder;
    }

    @Override
    public ProcessTree processes() {
        return processes;
    }

    @Override
    public boolean awaitExit(final Duration timeout) {
        try {
            return process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the number of iterations whose start JMH has logged. */
    long iterationCount() {
        return TemporaryWorkspace.lines(AgentWorkspace.log(directory)).stream()
                .filter(ITERATION_LINE.asMatchPredicate())
                .count();
    }

    @Override
    public ForkOutcome outcome() {
        final JmhLog log = JmhLog.open(folder, false);
        final List<String> output = TemporaryWorkspace.lines(AgentWorkspace.log(directory));
        try (log) {
            output.stream()
                    // JMH reports a failure on the line of its iteration.
                    .map(line -> line.replaceFirst("^(# Warmup )?Iteration +\\d+: (?=<)", ""))
                    .forEach(log::println);
        }
        final ForkOutcome failure =
                new ForkOutcome(null, "", Map.of(), List.of(), Map.of(), List.of(), startedAt, Instant.now());

        if (process.isAlive() || process.exitValue() != 0 || !Files.exists(ForkFile.RESULT.in(directory))) {
            final String reason = log.hasForkExited()
                    ? log.exitReason()
                    : firstLine(ForkFile.FAILURE)
                            .orElseGet(() -> process.isAlive()
                                    ? "the fork's JVM did not end"
                                    : JmhLog.exitReason(process.exitValue(), output));
            return failure.withResult(
                    null,
                    folder.redaction()
                            .maskOutput(fork.variant()
                                    .tree()
                                    .map(tree -> tree.explain(reason))
                                    .orElse(reason)));
        }
        try {
            final Properties warmUp =
                    Files.exists(ForkFile.WARM_UP.in(directory)) ? ForkFile.WARM_UP.read(directory) : new Properties();
            final RunResult result = JsonResults.read(ForkFile.RESULT.in(directory), fork.measurement(), warmUp);
            return failure.withResult(result, "")
                    .withNotes(notes(result, warmUp))
                    .withNotes(fork.variant().swap().notes(directory));
        } catch (final IOException e) {
            return failure.withResult(null, "JMH's result cannot be read: " + e.getMessage());
        }
    }

    private Map<Note, String> notes(final RunResult result, final Properties warmUp) {
        final DeclaredBenchmark declared = fork.benchmark().declaration();
        // Only a profiler adds other results with such labels, so this does not depend on a successful inspection.
        final List<String> counters = options.getProfilers().isEmpty()
                ? result.getSecondaryResults().keySet().stream()
                        .filter(IDENTIFIER.asMatchPredicate())
                        .filter(label -> !declared.methods().contains(label))
                        .toList()
                : declared.counters();
        final Map<Note, String> notes = new HashMap<>(Map.of(
                Notes.GROUP_METHODS, String.join(" ", declared.methods()),
                Notes.AUX_COUNTERS, String.join(" ", counters),
                Notes.OPERATIONS_PER_INVOCATION,
                        Integer.toString(fork.benchmark().operationsPerInvocation(options)),
                Notes.INVOCATION_NS, warmUp.getProperty(WarmUpMonitor.INVOCATION_NS, ""),
                Notes.RESIDENT_BYTES, warmUp.getProperty(WarmUpMonitor.RESIDENT_BYTES, "")));
        final double background = Double.parseDouble(warmUp.getProperty(WarmUpMonitor.BACKGROUND, "0"));
        if (background > BackgroundCpu.MAX_FRACTION) {
            notes.put(
                    Notes.UNSLICED,
                    "work beside JMH's threads takes " + NumberFormats.percent(background) + " of a CPU");
        } else if (warmUp.containsKey(WarmUpMonitor.TIMER_THREAD)) {
            notes.put(
                    Notes.UNSLICED,
                    "its thread '" + warmUp.getProperty(WarmUpMonitor.TIMER_THREAD) + "' may run a timer");
        } else if (Boolean.parseBoolean(warmUp.getProperty(WarmUpMonitor.READS_WALL_CLOCK))) {
            notes.put(Notes.UNSLICED, "it reads the wall clock, which goes on between slices");
        }
        notes.values().removeIf(String::isEmpty);
        return notes;
    }

    private Optional<String> firstLine(final ForkFile file) {
        return TemporaryWorkspace.lines(file.in(directory)).stream().findFirst();
    }

    @Override
    public void close() {
        processes.close();
        // The process has exited, but its status may not be known yet.
        awaitExit(Duration.ofSeconds(1));
    }
}
