package io.fizeau.core.host;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a file that a user names, and that must fit into memory as a whole. Stateless. */
public final class UserFiles {
    /** The size of the largest file. */
    public static final int MAX_MIB = 64;

    private UserFiles() {}

    /**
     * Returns the content of a file.
     *
     * @throws IOException if the file is unreadable or exceeds {@link #MAX_MIB}.
     */
    public static byte[] read(final Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            final byte[] content = in.readNBytes(MAX_MIB << 20);
            if (in.read() >= 0) {
                throw new IOException(file + " exceeds " + MAX_MIB + " MiB");
            }
            return content;
        }
    }
}
