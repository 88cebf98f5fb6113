package io.fizeau.transports.shm;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.NoSuchFileException;
import org.agrona.CloseHelper;

/**
 * Monitors whether another process is alive. A stopped or starved process counts as alive. Holds one file descriptor
 * and does not allocate. Not thread-safe.
 */
final class ProcessMonitor {
    private static final int LINE_BYTES = 1024;

    private final RandomAccessFile statFile;
    private final byte[] line = new byte[LINE_BYTES];
    private int refCount;

    private ProcessMonitor(final RandomAccessFile statFile) {
        this.statFile = statFile;
    }

    /**
     * Starts monitoring a process in this PID namespace.
     *
     * @throws NoSuchFileException if the process is dead.
     * @throws IOException if file descriptors are exhausted.
     */
    @SuppressWarnings("resource") // closed by the monitor
    static ProcessMonitor open(final ProcessIdentity process) throws IOException {
        final RandomAccessFile statFile;
        try {
            statFile =
                    new RandomAccessFile(ProcessIdentity.statFile(process.pid()).toFile(), "r");
        } catch (final FileNotFoundException e) {
            final String message = String.valueOf(e.getMessage());
            if (message.contains("Too many open files")) {
                throw new IOException(message, e);
            }
            throw deadProcessException(process);
        }
        final ProcessMonitor monitor = new ProcessMonitor(statFile);
        if (!monitor.isAlive() || monitor.startTicks() != process.startTicks()) {
            monitor.close();
            throw deadProcessException(process);
        }
        return monitor;
    }

    /**
     * Returns whether a process is alive. A process in another PID namespace is assumed to be alive.
     *
     * @throws IOException if file descriptors are exhausted.
     */
    static boolean isAlive(final ProcessIdentity process, final ProcessIdentity self) throws IOException {
        if (process.pidNamespace() != self.pidNamespace()) {
            return true;
        }
        try {
            open(process).close();
            return true;
        } catch (final NoSuchFileException e) {
            return false;
        }
    }

    private static NoSuchFileException deadProcessException(final ProcessIdentity process) {
        return new NoSuchFileException(process + " is dead");
    }

    /**
     * Returns whether the process is alive; a zombie is not. The open file is tied to the process, so PID reuse is
     * harmless.
     */
    boolean isAlive() {
        try {
            final int length = read();
            if (length <= 0) {
                return false;
            }
            final char state = ProcessStat.state(line, length);
            return state != 'Z' && state != 'X';
        } catch (final IOException e) {
            return false; // ESRCH: the process is gone
        }
    }

    private long startTicks() throws IOException {
        return ProcessStat.startTicks(line, read());
    }

    private int read() throws IOException {
        statFile.seek(0);
        return statFile.read(line, 0, LINE_BYTES);
    }

    void retain() {
        refCount++;
    }

    /** Decrements the reference count and returns whether it reached zero. */
    boolean release() {
        refCount--;
        return refCount == 0;
    }

    void close() {
        CloseHelper.quietClose(statFile); // a read-only /proc file
    }
}
