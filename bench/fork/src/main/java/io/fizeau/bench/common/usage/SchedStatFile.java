package io.fizeau.bench.common.usage;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Optional;
import org.agrona.CloseHelper;

/** The Linux scheduler's times of one thread, from {@code /proc/thread-self/schedstat}. Not thread-safe, but any thread may use it. */
public final class SchedStatFile implements AutoCloseable {
    private final RandomAccessFile file;
    private final byte[] line = new byte[128];
    private final long[] fields = new long[2];

    private SchedStatFile(final RandomAccessFile file) {
        this.file = file;
    }

    /** Opens the file of the calling thread; empty if the platform has none. The caller closes it. */
    public static Optional<SchedStatFile> ofCurrentThread() {
        try {
            return Optional.of(new SchedStatFile(new RandomAccessFile("/proc/thread-self/schedstat", "r")));
        } catch (final IOException e) {
            return Optional.empty();
        }
    }

    /** Reads the times, without allocating. After the thread has ended, they keep their last values. */
    public void update() {
        final int length = read();
        int field = 0;
        long value = 0;
        for (int i = 0; i < length && field < fields.length; i++) {
            if (line[i] == ' ') {
                fields[field++] = value;
                value = 0;
            } else {
                value = 10 * value + line[i] - '0';
            }
        }
    }

    private int read() {
        try {
            file.seek(0);
            return file.read(line);
        } catch (final IOException threadHasEnded) {
            return 0;
        }
    }

    /** Returns the time for which the thread was runnable without a CPU. */
    public long runQueueNs() {
        return fields[1];
    }

    @Override
    public void close() {
        CloseHelper.quietClose(file);
    }
}
