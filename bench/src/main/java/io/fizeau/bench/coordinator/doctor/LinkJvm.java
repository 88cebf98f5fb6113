package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.core.error.NextStep;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.namespace.NetworkNamespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A launcher for a child JVM with exclusive use of a link, in its own network namespace if the link needs one.
 * Stateless.
 */
public final class LinkJvm {
    private LinkJvm() {}

    /**
     * Runs a main class with the link name as its first argument, and waits for it to exit.
     *
     * @param main the main class. On failure it must exit with a non-zero status and print the reason as its last
     *     unindented line.
     * @param probeName the second argument.
     * @param timeout the time after which the process is killed.
     * @return the output lines.
     * @throws TransportException if the process fails or times out.
     */
    public static List<String> run(
            final LinkKind kind, final Class<?> main, final String probeName, final Duration timeout) {
        final BenchProperties properties = BenchProperties.read();
        final List<String> command = new ArrayList<>();
        command.add(properties.javaHome().resolve("bin").resolve("java").toString());
        command.addAll(BenchmarkJvm.flags());
        command.addAll(List.of("-cp", properties.classPath(), main.getName(), kind.name(), probeName));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        final String context = "link=" + kind.name() + ' ' + probeName;
        try {
            final Process process = kind.needsNamespace() ? NetworkNamespace.start(builder) : builder.start();
            try {
                return readLines(process, context, timeout);
            } finally {
                process.destroyForcibly();
            }
        } catch (final IOException e) {
            throw failure(context + ": " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(context + ": interrupted", e);
        }
    }

    private static List<String> readLines(final Process process, final String context, final Duration timeout)
            throws IOException, InterruptedException {
        // Killing the process also unblocks the read below.
        CompletableFuture.delayedExecutor(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .execute(process::destroyForcibly);
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        final List<String> outputLines =
                output.lines().filter(BenchmarkJvm::isDiagnosticLine).toList();
        if (process.waitFor() != 0) {
            throw failure(
                    context + ": "
                            + outputLines.stream()
                                    // Skips stack frames.
                                    .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
                                    .reduce("no result within " + timeout.toSeconds() + " s", (first, last) -> last),
                    null);
        }
        return outputLines;
    }

    private static TransportException failure(final String message, final @Nullable Exception cause) {
        return new TransportException(NextStep.FAIL_RUN, message, cause);
    }
}
