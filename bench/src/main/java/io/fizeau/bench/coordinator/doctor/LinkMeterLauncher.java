package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.core.error.RecoveryAction;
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
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A launcher that runs a link emulator measurement in a child JVM, in its own network namespace if the link needs one.
 * Stateless.
 */
public final class LinkMeterLauncher {
    private LinkMeterLauncher() {}

    /**
     * Runs a main class with the link name as its first argument, and waits for it to exit.
     *
     * @param mainClass the main class. On failure it must exit with a non-zero status and print the reason as its last
     *     unindented line.
     * @param measurementName the measurement to run; passed as the second argument.
     * @param timeout the time after which the process is killed.
     * @return the output lines.
     * @throws TransportException if the process fails or times out.
     */
    public static List<String> run(
            final LinkKind kind, final Class<?> mainClass, final String measurementName, final Duration timeout) {
        final BenchProperties properties = BenchProperties.read();
        final List<String> command = new ArrayList<>();
        command.add(properties.javaHome().resolve("bin").resolve("java").toString());
        command.addAll(BenchmarkJvm.flags());
        command.addAll(List.of("-cp", properties.classPath(), mainClass.getName(), kind.name(), measurementName));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        final String errorPrefix = "link=" + kind.name() + ' ' + measurementName;
        try {
            final Process process = kind.needsNamespace() ? NetworkNamespace.start(builder) : builder.start();
            try {
                return readLines(process, errorPrefix, timeout);
            } finally {
                process.destroyForcibly();
            }
        } catch (final IOException e) {
            throw failure(errorPrefix + ": " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(errorPrefix + ": interrupted", e);
        }
    }

    private static List<String> readLines(final Process process, final String errorPrefix, final Duration timeout)
            throws IOException, InterruptedException {
        final AtomicBoolean hasTimedOut = new AtomicBoolean();
        CompletableFuture.delayedExecutor(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    hasTimedOut.set(process.isAlive());
                    // Unlike Process.destroyForcibly(), this leaves the stream open, so the read below ends with EOF.
                    process.toHandle().destroyForcibly();
                });
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        final List<String> outputLines =
                output.lines().filter(BenchmarkJvm::isDiagnosticLine).toList();
        final int exitStatus = process.waitFor();
        if (exitStatus != 0) {
            final String reason = hasTimedOut.get()
                    ? "timed out after " + timeout.toSeconds() + " s"
                    : outputLines.stream()
                            // Skips stack frames.
                            .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
                            .reduce("exit status " + exitStatus, (first, last) -> last);
            throw failure(errorPrefix + ": " + reason, null);
        }
        return outputLines;
    }

    private static TransportException failure(final String message, final @Nullable Exception cause) {
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, message, cause);
    }
}
