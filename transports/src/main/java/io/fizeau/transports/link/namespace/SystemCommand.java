package io.fizeau.transports.link.namespace;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Runs an external program and waits for it to exit. Stateless. */
public final class SystemCommand {
    private static final long TIMEOUT_SECONDS = 20;
    /** Usual locations of ip, tc and nft, which are often not on an unprivileged user's PATH. */
    private static final List<Path> FALLBACK_DIRECTORIES = List.of(
            Path.of("/usr/sbin"), Path.of("/sbin"), Path.of("/usr/local/sbin"), Path.of("/usr/bin"), Path.of("/bin"));

    private SystemCommand() {}

    /**
     * Locates an executable.
     *
     * @param program a program name or path.
     * @return its path, or empty if it is not installed.
     */
    public static Optional<Path> find(final String program) {
        if (program.indexOf('/') >= 0) {
            return Optional.of(Path.of(program)).filter(Files::isExecutable);
        }
        final String path = System.getenv("PATH");
        return Stream.concat(
                        Stream.of((path == null ? "" : path).split(":", -1)).map(Path::of),
                        FALLBACK_DIRECTORIES.stream())
                .map(directory -> directory.resolve(program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Runs a program.
     *
     * @param line the space-separated command line.
     * @throws TransportException if the program is not installed or times out.
     */
    public static SystemCommandResult run(final String line) {
        return run(List.of(line.split(" ", -1)), "");
    }

    /**
     * Runs a program and returns its output.
     *
     * @param line the space-separated command line.
     * @throws TransportException if the program is not installed or fails.
     */
    public static String runChecked(final String line) {
        return runChecked(List.of(line.split(" ", -1)));
    }

    /**
     * Runs a program and returns its output.
     *
     * @throws TransportException if the program is not installed or fails.
     */
    public static String runChecked(final List<String> commandLine) {
        return runChecked(commandLine, "");
    }

    /**
     * Runs a program with the given stdin content and returns its output.
     *
     * @throws TransportException if the program is not installed or fails.
     */
    public static String runChecked(final List<String> commandLine, final String input) {
        final SystemCommandResult result = run(commandLine, input);
        if (!result.isSuccess()) {
            throw failure(String.join(" ", commandLine) + " failed: " + result.errorMessage());
        }
        return result.output();
    }

    /**
     * Runs a program with the given stdin content.
     *
     * @throws TransportException if the program is not installed or times out.
     */
    public static SystemCommandResult run(final List<String> commandLine, final String input) {
        final String program = commandLine.get(0);
        final Path path = find(program).orElseThrow(() -> failure(program + " is not installed"));
        final List<String> command = new ArrayList<>(commandLine);
        command.set(0, path.toString());
        try {
            return await(
                    program,
                    new ProcessBuilder(command).redirectErrorStream(true).start(),
                    input);
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, program + " failed to start: " + e.getMessage(), e);
        }
    }

    private static SystemCommandResult await(final String program, final Process process, final String input)
            throws IOException {
        try {
            try (OutputStream stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (final IOException e) {
                // The process exited without reading all input. Its output states the reason.
                return readResult(program, process);
            }
            return readResult(program, process);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "interrupted while waiting for " + program, e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static SystemCommandResult readResult(final String program, final Process process)
            throws IOException, InterruptedException {
        final AtomicBoolean hasTimedOut = new AtomicBoolean();
        // Killing the process also unblocks the read below.
        CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS).execute(() -> {
            hasTimedOut.set(process.isAlive());
            process.destroyForcibly();
        });
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        final int status = process.waitFor();
        if (hasTimedOut.get()) {
            throw failure(program + " timed out after " + TIMEOUT_SECONDS + " s");
        }
        return new SystemCommandResult(status, output);
    }

    private static TransportException failure(final String message) {
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, message);
    }
}
