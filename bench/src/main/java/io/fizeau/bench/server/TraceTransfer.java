package io.fizeau.bench.server;

import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.datagram.trace.Trace;
import io.fizeau.transports.datagram.trace.TraceFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Transfers traces from the server process to the client through a temporary directory. Stateless. */
final class TraceTransfer {
    private static final String PREFIX = "fizeau-traces";

    private TraceTransfer() {}

    /**
     * Writes the traces to a new directory and returns its path, or an empty string if there are no traces or
     * writing fails.
     */
    static String write(final List<Trace> traces) {
        if (traces.isEmpty()) {
            return "";
        }
        try {
            final Path directory = ScratchDirectory.create(PREFIX);
            try {
                for (final Trace trace : traces) {
                    TraceFile.write(directory, trace);
                }
            } catch (final IOException e) {
                ScratchDirectory.delete(directory);
                throw e;
            }
            return directory.toString();
        } catch (final IOException e) {
            System.err.println("cannot write the server's traces: " + e);
            return "";
        }
    }

    /** Reads the traces and deletes the directory. I/O errors are printed, and the remaining traces are skipped. */
    static void readAndDelete(final Path directory, final Consumer<Trace> consumer) {
        // The server chooses the path, and it may run on another host.
        if (!String.valueOf(directory.getFileName()).startsWith(PREFIX) || !ScratchDirectory.exists(directory)) {
            System.err.println("traces skipped: the server's trace directory is not valid on this host");
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, '*' + TraceFile.SUFFIX)) {
            for (final Path file : files) {
                consumer.accept(TraceFile.read(file));
            }
            ScratchDirectory.delete(directory);
        } catch (final IOException e) {
            System.err.println("cannot read the server's traces: " + e);
        }
    }
}
