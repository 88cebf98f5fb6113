package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.engine.ChildProcesses;
import io.fizeau.results.file.ScratchDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A temporary directory and the processes that use it. On close or JVM shutdown, the processes are terminated and the
 * directory is then deleted. Thread-safe.
 */
public final class TemporaryWorkspace implements AutoCloseable {
    private final Path root;
    private final List<Process> processes = new ArrayList<>();
    private final Thread hook = new Thread(this::onShutdown, "fizeau-temporary-tree");
    private boolean closed;
    private boolean isKept; // written by keep

    /**
     * Takes ownership of a directory.
     *
     * @param root a {@link ScratchDirectory}.
     */
    public TemporaryWorkspace(final Path root) {
        this.root = root;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    public Path root() {
        return root;
    }

    /**
     * Starts a process with empty standard input. The process is terminated when this workspace is closed.
     *
     * @throws IOException if the process cannot be started.
     */
    public synchronized Process start(final ProcessBuilder builder) throws IOException {
        if (closed) {
            throw new IOException(root + " is closed");
        }
        final Process process = builder.start();
        processes.add(process);
        process.getOutputStream().close();
        return process;
    }

    /** Starts a command whose output and errors go to a file; see {@link #start(ProcessBuilder)}. */
    public Process start(final List<String> command, final Path log) throws IOException {
        return start(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()));
    }

    /** Lets the directory remain after this workspace is closed. */
    synchronized void keep() {
        isKept = true;
    }

    @Override
    public void close() throws IOException {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException ignored) {
            // The JVM is shutting down, and the hook performs the same cleanup.
        }
        cleanUp();
    }

    private void onShutdown() {
        try {
            cleanUp();
        } catch (final IOException ignored) {
            // The next build or the system's cleanup of temporary files removes what remains.
        }
    }

    private synchronized void cleanUp() throws IOException {
        closed = true;
        processes.forEach(ChildProcesses::terminate);
        processes.clear();
        if (!isKept) {
            ScratchDirectory.delete(root);
        }
    }

    /** Returns the lines of a file, with malformed characters replaced; none if it cannot be read. */
    public static List<String> lines(final Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (final IOException e) {
            return List.of();
        }
    }
}
