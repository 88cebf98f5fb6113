package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.bench.common.workload.TraceFile;
import io.fizeau.bench.coordinator.source.TemporaryWorkspace;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.process.DetachedShell;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.link.HarnessProperty;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Temporary copies of a run's trace and samples. Forks and servers read only these copies, so the user's paths appear in
 * no log, and a file that changes during the run has no effect. Closing or JVM shutdown deletes them. Used by one thread.
 */
public final class WorkloadFiles implements AutoCloseable {
    private static final String TRACE = "trace";
    private static final String PAYLOAD = "payload";
    private static final String SECRETS = "secrets";

    private @Nullable TemporaryWorkspace workspace; // created with the first file
    private @Nullable OutputStream secretsGuard; // written by addSecrets

    /**
     * Converts a trace for the forks.
     *
     * @throws TransportException if the file has changed since it was validated.
     */
    public void add(final TraceFile trace) {
        try (OutputStream records =
                new BufferedOutputStream(Files.newOutputStream(directory().resolve(TRACE)))) {
            if (!trace.convertTo(records)) {
                throw TransportException.badRequest(trace.path() + " changed while it was read: start the run again");
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot copy the trace to the temporary directory: " + e.getMessage(), e);
        }
    }

    /** Copies the samples. */
    public void add(final SamplePayload samples) {
        try {
            samples.writeTo(directory().resolve(PAYLOAD));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot copy the samples to the temporary directory: " + e.getMessage(), e);
        }
    }

    /** Returns the copy of the samples, if they were added. */
    public Optional<Path> payloadFile() {
        return file(PAYLOAD);
    }

    /** Stores the values of the request headers, if there are any. Only this user can enter the directory. */
    void addSecrets(final Map<String, String> values) {
        if (values.isEmpty()) {
            return;
        }
        final Properties properties = new Properties();
        properties.putAll(values);
        try (Writer writer = Files.newBufferedWriter(directory().resolve(SECRETS))) {
            // The shell's input also ends if this JVM is killed.
            secretsGuard = DetachedShell.of(
                            "read line; rm \"$1\"",
                            "fizeau-secrets",
                            directory().resolve(SECRETS).toString())
                    .start()
                    .getOutputStream();
            properties.store(writer, null);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write the headers to the temporary directory: " + e.getMessage(), e);
        }
    }

    Optional<Path> secretsFile() {
        return file(SECRETS);
    }

    /** Returns the JVM options with which a fork finds the copies. */
    public List<String> jvmArguments() {
        return Stream.of(
                        file(TRACE).map(file -> HarnessProperty.REPLAY.option(file)),
                        file(PAYLOAD).map(file -> HarnessProperty.PAYLOAD.option(file)),
                        secretsFile().map(file -> HarnessProperty.SECRETS.option(file)))
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(secretsGuard);
        try {
            if (workspace != null) {
                workspace.close();
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot delete the copies of the workload: " + e.getMessage(), e);
        }
    }

    private Optional<Path> file(final String name) {
        return Optional.ofNullable(workspace)
                .map(each -> each.root().resolve(name))
                .filter(Files::exists);
    }

    private Path directory() throws IOException {
        if (workspace == null) {
            workspace = new TemporaryWorkspace(ScratchDirectory.create("fizeau-workload-"));
        }
        return workspace.root();
    }
}
