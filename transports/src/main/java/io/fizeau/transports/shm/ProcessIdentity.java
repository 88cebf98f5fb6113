package io.fizeau.transports.shm;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The identity of a process. A PID alone is not enough, as it can be reused and depends on the PID namespace. Immutable
 * and thread-safe.
 *
 * @param pid the process ID.
 * @param startTicks the start time in clock ticks since boot.
 * @param pidNamespace the ID of the PID namespace.
 */
record ProcessIdentity(long pid, long startTicks, long pidNamespace) {
    /** The serialized length. */
    static final int BYTES = 3 * Long.BYTES;

    private static final Path PROC = Path.of("/proc");
    private static final Pattern NAMESPACE_PATTERN = Pattern.compile("pid:\\[(\\d{1,18})\\]");

    /**
     * Returns the identity of this process.
     *
     * @throws IOException if /proc cannot be read.
     */
    static ProcessIdentity self() throws IOException {
        final long pid = ProcessHandle.current().pid();
        final byte[] stat = Files.readAllBytes(statFile(pid));
        return new ProcessIdentity(pid, ProcessStat.startTicks(stat, stat.length), currentPidNamespace());
    }

    static ProcessIdentity read(final ByteBuffer in, final int offset) {
        return new ProcessIdentity(
                in.getLong(offset), in.getLong(offset + Long.BYTES), in.getLong(offset + 2 * Long.BYTES));
    }

    void write(final ByteBuffer out, final int offset) {
        out.putLong(offset, pid)
                .putLong(offset + Long.BYTES, startTicks)
                .putLong(offset + 2 * Long.BYTES, pidNamespace);
    }

    /** Returns the path of {@code /proc/<pid>/stat}. */
    static Path statFile(final long pid) {
        return PROC.resolve(Long.toString(pid)).resolve("stat");
    }

    private static long currentPidNamespace() throws IOException {
        final String text = Files.readSymbolicLink(PROC.resolve("self/ns/pid")).toString();
        final Matcher matcher = NAMESPACE_PATTERN.matcher(text);
        if (!matcher.matches()) {
            throw new IOException("/proc/self/ns/pid is '" + text + "'");
        }
        return Long.parseLong(matcher.group(1));
    }

    @Override
    public String toString() {
        return "process " + pid;
    }
}
