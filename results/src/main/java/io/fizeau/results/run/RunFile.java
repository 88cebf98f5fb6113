package io.fizeau.results.run;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.Checksum;

/** A read-only handle for one file of a run, which need not exist. Obtained from {@link RunFiles}. Thread-safe. */
public final class RunFile {
    private static final Pattern PATH_TRAVERSAL = Pattern.compile("^[/\\\\]|(^|[/\\\\])\\.\\.([/\\\\]|$)");
    private static final long MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;

    private final RunSource source;
    private final RunMemoryBudget budget;
    private final String name;
    private final String displayName;

    RunFile(final RunSource source, final RunMemoryBudget budget, final String name, final String displayName) {
        this.source = source;
        this.budget = budget;
        this.name = name;
        this.displayName = displayName;
    }

    /** Returns whether a name is relative and has no {@code ..} segment. */
    static boolean isConfined(final String name) {
        return !PATH_TRAVERSAL.matcher(name).find();
    }

    /** Returns the path within the run, such as {@code jmh/000.json}. */
    public String name() {
        return name;
    }

    String fileName() {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    RunMemoryBudget budget() {
        return budget;
    }

    InputStream open() throws IOException {
        return source.open(name);
    }

    /**
     * Reads the whole file and charges it to the run's memory budget. The caller owns the array.
     *
     * @throws IOException if this is not a readable regular file inside the run.
     * @throws ResultsException if the file does not fit into the budget.
     */
    public byte[] readAllBytes() throws IOException {
        final long sizeBytes = source.sizeBytes(name);
        if (sizeBytes > MAX_ARRAY_BYTES) {
            throw invalid("is larger than 2 GiB: remove it from the run");
        }
        budget.reserve(sizeBytes);
        try (InputStream in = open()) {
            final byte[] bytes = new byte[(int) sizeBytes];
            final int length = in.readNBytes(bytes, 0, bytes.length);
            return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
        }
    }

    /**
     * Returns a hexadecimal checksum of 64 bits of the concatenated files, using constant memory. It finds copies, and is not
     * cryptographic: without the C2 compiler, SHA-256 takes a fifth of the time of an export.
     *
     * @throws IOException if a file cannot be read.
     */
    public static String checksum(final List<RunFile> files) throws IOException {
        final Checksum first = new CRC32();
        final Checksum second = new CRC32C();
        for (final RunFile file : files) {
            try (InputStream in = new CheckedInputStream(new CheckedInputStream(file.open(), first), second)) {
                in.transferTo(OutputStream.nullOutputStream());
            }
        }
        return HexFormat.of().toHexDigits(first.getValue() << Integer.SIZE | second.getValue());
    }

    /** Returns an exception that names this file and the problem. */
    ResultsException invalid(final String problem) {
        return new ResultsException(displayName + ": " + problem);
    }

    /** Returns an exception that names this file and the problem, with its cause. */
    ResultsException invalid(final String problem, final Throwable cause) {
        return new ResultsException(displayName + ": " + problem, cause);
    }

    /** Returns the location of the run and the name, for messages. */
    @Override
    public String toString() {
        return displayName;
    }
}
