package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.ForkFile;
import io.fizeau.bench.agent.JmhMain;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.source.JmhLog;
import io.fizeau.bench.coordinator.source.TemporaryWorkspace;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.ForkProcess;
import io.fizeau.bench.engine.ProcessTree;
import io.fizeau.results.run.Slices;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.openjdk.jmh.results.RunResult;

/** A JVM that runs {@link JmhMain}, and the fork that its JMH starts. Used by one thread. */
final class JarProcess implements ForkProcess {
    private static final Pattern ITERATION_LINE = Pattern.compile("(# Warmup )?Iteration +\\d+:.*");

    private final Instant startedAt = Instant.now();
    private final Process process;
    private final ProcessTree processes;
    private final Path directory;
    private final JarVariant variant;
    private final boolean isSliced;
    private final RunFolder folder;

    JarProcess(
            final Process process,
            final Path directory,
            final JarVariant variant,
            final boolean isSliced,
            final RunFolder folder) {
        this.process = process;
        this.processes = new ProcessTree(List.of(process.toHandle()));
        this.directory = directory;
        this.variant = variant;
        this.isSliced = isSliced;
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
        try (log) {
            TemporaryWorkspace.lines(AgentWorkspace.log(directory)).stream()
                    // JMH reports a failure on the line of its iteration.
                    .map(line -> line.replaceFirst("^(# Warmup )?Iteration +\\d+: (?=<)", ""))
                    .filter(line -> !isSliced || !ITERATION_LINE.matcher(line).matches())
                    .forEach(log::println);
        }
        final ForkOutcome failure = new ForkOutcome(null, "", Map.of(), List.of(), Map.of(), startedAt, Instant.now());
        final Optional<String> refusal = firstLine(ForkFile.UNSLICEABLE);
        if (refusal.isPresent()) {
            return failure.withResult(null, refusal.get()).withNotes(Map.of(Slices.UNSLICED_NOTE, refusal.get()));
        }
        if (process.isAlive() || process.exitValue() != 0) {
            return failure.withResult(
                    null,
                    log.hasForkExited()
                            ? log.exitReason()
                            : firstLine(ForkFile.FAILURE).orElse("JMH's runner was terminated"));
        }
        try {
            final RunResult result = JsonResults.read(ForkFile.RESULT.in(directory), isSliced ? 1 : 0);
            return failure.withResult(result, "").withNotes(variant.swap().notes(directory));
        } catch (final IOException e) {
            return failure.withResult(null, "JMH's result cannot be read: " + e.getMessage());
        }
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
