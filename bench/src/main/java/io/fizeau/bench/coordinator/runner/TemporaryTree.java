package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.runner.Interruption.Children;
import io.fizeau.results.file.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A directory, and the processes that work in it. When it is closed, or this JVM ends, they are ended first and then all of it is deleted.
 * Thread-safe.
 */
final class TemporaryTree implements AutoCloseable {
    private final Path root;
    private final List<Process> processes = new ArrayList<>();
    private final Thread hook = new Thread(this::closeAtTheEnd, "fizeau-temporary-tree");
    private boolean closed;

    /**
     * Takes charge of a directory.
     *
     * @param root a {@link ScratchDirectory}.
     */
    TemporaryTree(final Path root) {
        this.root = root;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** The directory. */
    Path root() {
        return root;
    }

    /**
     * Starts a process that ends with this; its standard input is empty.
     *
     * @throws IOException if it cannot be started.
     */
    synchronized Process start(final ProcessBuilder builder) throws IOException {
        if (closed) {
            throw new IOException(root + " is closed");
        }
        final Process process = builder.start();
        processes.add(process);
        process.getOutputStream().close();
        return process;
    }

    @Override
    public void close() throws IOException {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException ignored) {
            // This JVM is ending, and the hook does the same.
        }
        clear();
    }

    private void closeAtTheEnd() {
        try {
            clear();
        } catch (final IOException ignored) {
            // What is left is found by the next build, or by the system's own cleaning.
        }
    }

    private synchronized void clear() throws IOException {
        closed = true;
        processes.forEach(Children::end);
        processes.clear();
        ScratchDirectory.delete(root);
    }
}
