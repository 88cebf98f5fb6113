package io.fizeau.bench.common.counters;

import io.fizeau.core.host.HostFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** A file of procfs that stays open, so that reading it again runs almost no Java code that could be compiled. Not thread-safe. */
final class ProcFile implements AutoCloseable {
    private final String path;
    private @Nullable RandomAccessFile file; // opened by the first read
    private byte[] buffer = new byte[8 << 10]; // enlarged by read

    ProcFile(final String path) {
        this.path = path;
    }

    /** Returns the current content, or the reason in the form of {@link HostFiles#readText}. */
    String read() {
        try {
            if (file == null) {
                file = new RandomAccessFile(path, "r");
            }
            file.seek(0);
            int length = 0;
            for (int count = 0; count >= 0; count = file.read(buffer, length, buffer.length - length)) {
                length += count;
                if (length == buffer.length) {
                    buffer = Arrays.copyOf(buffer, 2 * length);
                }
            }
            return new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
        } catch (final IOException e) {
            return HostFiles.UNAVAILABLE + e.getMessage();
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(file);
    }
}
