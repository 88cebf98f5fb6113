package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.experiment.JdkLocator;
import io.fizeau.bench.coordinator.source.TemporaryWorkspace;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.document.Json;
import io.fizeau.results.file.ScratchDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;

/**
 * A query to another build or JVM. It runs that build's {@link BuildQueryMain} in a separate process.
 * Used by one thread.
 *
 * @param name the option that selects the build or the JVM, with its value.
 * @param java the {@code java} executable; empty for the default one.
 * @param plugins the class paths of its plug-ins.
 * @param remedy what the user can do if the query fails.
 */
record BuildQuery(String name, String java, String classPath, String plugins, String remedy) {
    private static final long POLL_MS = 100;

    /**
     * Runs the query and returns the fields of the response.
     *
     * @param onTest receives the name of each finished test, if the query runs tests.
     * @param arguments the arguments of {@link BuildQueryMain#main}.
     * @throws TransportException if there is no response. The message includes the build's error output.
     */
    Map<String, Object> execute(final long timeoutS, final Consumer<String> onTest, final List<String> arguments) {
        try (TemporaryWorkspace workspace = new TemporaryWorkspace(ScratchDirectory.create("fizeau-query"))) {
            final Path errorFile = workspace.root().resolve("errors.txt");
            // Redirects to a file, so that no process started by the other build can block this thread in a read.
            final Path outputFile = Files.createFile(workspace.root().resolve("output.txt"));
            final Process process = workspace.start(new ProcessBuilder(command(arguments))
                    .redirectOutput(outputFile.toFile())
                    .redirectError(errorFile.toFile()));
            final String response = readResponse(process, outputFile, timeoutS, onTest);
            if (response.isEmpty()) {
                throw failure(
                        "is incompatible with this build (the " + arguments.get(0) + " query "
                                + errorSummary(errorFile)
                                + "): " + remedy,
                        null);
            }
            return Json.MAPPER.readValue(response, new TypeReference<Map<String, Object>>() {});
        } catch (final JacksonException e) {
            throw failure("gave a damaged response: " + e.getOriginalMessage(), e);
        } catch (final IOException e) {
            throw failure("cannot be queried: " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /** Returns the error for a reason that continues a sentence about the build or the JVM. */
    TransportException failure(final String reason, final @Nullable Throwable cause) {
        return TransportException.badRequest(name + ' ' + reason, cause);
    }

    private List<String> command(final List<String> arguments) {
        final List<String> command = new ArrayList<>();
        command.add(java.isEmpty() ? JdkLocator.defaultExecutable() : java);
        command.addAll(List.of(BenchmarkJvm.ADD_OPENS, BenchmarkJvm.NATIVE_ACCESS));
        command.addAll(PluginLoader.jvmArguments(plugins));
        command.add("-cp");
        command.add(classPath);
        command.add(BuildQueryMain.class.getName());
        command.addAll(arguments);
        return command;
    }

    /** Reads the output until the process exits or the timeout expires. */
    private static String readResponse(
            final Process process, final Path outputFile, final long timeoutS, final Consumer<String> onTest)
            throws IOException, InterruptedException {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutS);
        String response = "";
        String pending = "";
        try (InputStream in = Files.newInputStream(outputFile)) {
            for (boolean isRunning = true; isRunning; ) {
                isRunning = !process.waitFor(POLL_MS, TimeUnit.MILLISECONDS) && System.nanoTime() - deadlineNs < 0;
                // Buffers raw bytes as Latin-1, so that a UTF-8 character split across two reads stays intact.
                pending += new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
                final int end = pending.lastIndexOf('\n') + 1;
                for (final String line :
                        decodeUtf8(pending.substring(0, end)).lines().toList()) {
                    if (line.startsWith(BuildQueryMain.RESPONSE_PREFIX)) {
                        response = line.substring(BuildQueryMain.RESPONSE_PREFIX.length());
                    } else if (line.startsWith(BuildQueryMain.TEST_PREFIX)) {
                        onTest.accept(line.substring(BuildQueryMain.TEST_PREFIX.length()));
                    }
                }
                pending = pending.substring(end);
            }
        }
        return response;
    }

    private static String decodeUtf8(final String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private static String errorSummary(final Path errorFile) throws IOException {
        return Files.readAllLines(errorFile, StandardCharsets.UTF_8).stream()
                .filter(line -> BenchmarkJvm.isDiagnosticLine(line) && !line.startsWith("WARNING"))
                .findFirst()
                .map(line -> "failed: "
                        + line.replaceFirst("^Exception in thread \"\\w+\" (java\\.lang\\.)?", "")
                                .strip())
                .orElse("returned no response");
    }
}
