package io.fizeau.results.artifact;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Runs commands as child processes, which are terminated when this JVM shuts down. Not thread-safe. */
public final class ProcessCommandRunner implements CommandRunner {
    private static final Duration OUTPUT_DRAIN_TIMEOUT = Duration.ofSeconds(5);

    private final Path directory;

    /** Creates a runner with the given working directory. */
    public ProcessCommandRunner(final Path directory) {
        this.directory = directory;
    }

    @Override
    public CommandExit run(
            final List<String> command,
            final Path logFile,
            final Duration inactivityTimeout,
            final Consumer<String> progress)
            throws IOException {
        Files.createDirectories(logFile.toAbsolutePath().getParent());
        final Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .start();
        final Thread shutdownHook = new Thread(() -> terminate(process));
        try {
            Runtime.getRuntime().addShutdownHook(shutdownHook);
        } catch (final IllegalStateException e) {
            // The JVM is shutting down and has already terminated the previous command.
            terminate(process);
            throw new IOException("interrupted", e);
        }
        final StringBuilder output = new StringBuilder();
        final AtomicLong lastOutputNs = new AtomicLong(System.nanoTime());
        try (PrintStream out = new PrintStream(Files.newOutputStream(logFile), true, StandardCharsets.UTF_8)) {
            final Consumer<String> onLine = line -> {
                lastOutputNs.set(System.nanoTime());
                out.println(line);
                progress.accept(line);
            };
            final Thread stdoutReader = startReader(
                    process.inputReader(StandardCharsets.UTF_8),
                    line -> {
                        output.append(line).append('\n');
                        onLine.accept(line);
                    },
                    out);
            final Thread stderrReader = startReader(process.errorReader(StandardCharsets.UTF_8), onLine, out);
            boolean hasExited = false;
            long remainingNs = inactivityTimeout.toNanos();
            while (!hasExited && remainingNs > 0) {
                hasExited = process.waitFor(remainingNs, TimeUnit.NANOSECONDS);
                remainingNs = lastOutputNs.get() + inactivityTimeout.toNanos() - System.nanoTime();
            }
            if (!hasExited) {
                terminate(process);
            }
            process.waitFor();
            // A surviving descendant may keep the output open.
            stdoutReader.join(OUTPUT_DRAIN_TIMEOUT.toMillis());
            stderrReader.join(OUTPUT_DRAIN_TIMEOUT.toMillis());
            return new CommandExit(hasExited ? process.exitValue() : CommandExit.TIMED_OUT, output.toString());
        } catch (final InterruptedException e) {
            terminate(process);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(command.get(0) + " was interrupted");
        } finally {
            removeShutdownHook(shutdownHook);
        }
    }

    private static Thread startReader(
            final BufferedReader reader, final Consumer<String> consumer, final PrintStream log) {
        final Thread thread = new Thread(() -> reader.lines().forEach(consumer), "command-output");
        thread.setDaemon(true);
        // Killing the process closes its output, possibly mid-line.
        thread.setUncaughtExceptionHandler(
                (t, e) -> log.println("cannot read the rest of the command's output: " + e.getMessage()));
        thread.start();
        return thread;
    }

    private static void terminate(final Process process) {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        } catch (final InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private static void removeShutdownHook(final Thread shutdownHook) {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (final IllegalStateException e) {
            // The JVM is shutting down, and the hook is already running.
            Thread.currentThread().interrupt();
        }
    }
}
