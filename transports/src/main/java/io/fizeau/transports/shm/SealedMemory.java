package io.fizeau.transports.shm;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A fully allocated memfd that is sealed against resizing. Accessing a truncated mapping raises SIGBUS, from which the
 * JVM cannot recover cleanly (decision 0015). Other processes of the same user open it through {@code /proc/<pid>/fd}.
 *
 * <p>Not thread-safe, except for {@link #close()}.
 */
final class SealedMemory implements AutoCloseable {
    private static final int MFD_CLOEXEC = 1;
    private static final int MFD_ALLOW_SEALING = 2;
    private static final int O_RDWR = 2;
    private static final int O_CLOEXEC = 0x80000;
    private static final int F_ADD_SEALS = 1033;
    private static final int F_GET_SEALS = 1034;
    private static final int F_SEAL_SEAL = 1;
    private static final int F_SEAL_SHRINK = 2;
    private static final int F_SEAL_GROW = 4;
    private static final int EINTR = 4;
    private static final int CLOSED = -1;

    private final long sizeBytes;
    private int descriptor; // guarded by this

    private SealedMemory(final int descriptor, final long sizeBytes) {
        this.descriptor = descriptor;
        this.sizeBytes = sizeBytes;
    }

    /**
     * Creates zero-filled, sealed memory.
     *
     * @throws IOException if memory or file descriptors are exhausted.
     */
    static SealedMemory create(final long sizeBytes) throws IOException {
        int descriptor = CLOSED;
        try {
            descriptor = MemfdCalls.memfd_create("fizeau-shm", MFD_CLOEXEC | MFD_ALLOW_SEALING);
            allocate(descriptor, sizeBytes);
            MemfdCalls.fcntl(descriptor, F_ADD_SEALS, F_SEAL_SEAL | F_SEAL_SHRINK | F_SEAL_GROW);
            return new SealedMemory(descriptor, sizeBytes);
        } catch (final LastErrorException e) {
            if (descriptor != CLOSED) {
                MemfdCalls.close(descriptor);
            }
            throw new IOException("cannot allocate " + sizeBytes + " bytes of shared memory: " + e.getMessage(), e);
        }
    }

    private static void allocate(final int descriptor, final long sizeBytes) throws LastErrorException {
        while (true) {
            try {
                MemfdCalls.fallocate(descriptor, 0, 0, sizeBytes);
                return;
            } catch (final LastErrorException e) {
                if (e.getErrorCode() != EINTR) {
                    throw e;
                }
            }
        }
    }

    /**
     * Opens the memory of another process.
     *
     * @param remoteDescriptor the file descriptor in that process.
     * @param sizeBytes the expected size.
     * @throws NoSuchFileException if the process has closed the descriptor or is dead.
     * @throws IOException if the memory is not sealed or has another size.
     */
    static SealedMemory open(final long pid, final int remoteDescriptor, final long sizeBytes) throws IOException {
        final Path path = Path.of("/proc", Long.toString(pid), "fd", Integer.toString(remoteDescriptor));
        final int descriptor;
        try {
            descriptor = MemfdCalls.open(path.toString(), O_RDWR | O_CLOEXEC);
        } catch (final LastErrorException e) {
            if (!Files.exists(path)) {
                throw new NoSuchFileException(path.toString());
            }
            throw new IOException("the peer's shared memory cannot be opened: " + e.getMessage(), e);
        }
        final SealedMemory memory = new SealedMemory(descriptor, sizeBytes);
        try {
            memory.requireSealed();
            return memory;
        } catch (final IOException e) {
            memory.close();
            throw e;
        }
    }

    private void requireSealed() throws IOException {
        try {
            if ((MemfdCalls.fcntl(descriptor, F_GET_SEALS, 0) & F_SEAL_SHRINK) == 0) {
                throw new IOException("the peer's shared memory is not sealed against truncation");
            }
        } catch (final LastErrorException e) {
            throw new IOException("the peer's shared memory does not support seals", e);
        }
        try (FileChannel channel = openChannel()) {
            if (channel.size() != sizeBytes) {
                throw new IOException(
                        "the peer's shared memory has " + channel.size() + " bytes instead of " + sizeBytes);
            }
        }
    }

    /** Returns the file descriptor through which other processes open the memory. */
    synchronized int descriptor() {
        return descriptor;
    }

    /** Maps the whole memory. The mapping stays valid after {@link #close()}. */
    MappedByteBuffer map() throws IOException {
        try (FileChannel channel = openChannel()) {
            // Pre-touch the pages, so that the first pass through a ring causes no page faults.
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, sizeBytes).load();
        }
    }

    /** Writes to the memory without mapping it. */
    void write(final ByteBuffer source, final int offset) throws IOException {
        try (FileChannel channel = openChannel()) {
            channel.write(source, offset);
        }
    }

    private synchronized FileChannel openChannel() throws IOException {
        return FileChannel.open(
                Path.of("/proc/self/fd", Integer.toString(descriptor)),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
    }

    @Override
    public synchronized void close() {
        if (descriptor != CLOSED) {
            MemfdCalls.close(descriptor);
            descriptor = CLOSED;
        }
    }

    /** JNA bindings; see memfd_create(2) and fcntl(2). Class initialization fails if they are unavailable. */
    static final class MemfdCalls {
        static {
            Native.register("c");
        }

        private MemfdCalls() {}

        @SuppressWarnings("checkstyle:MethodName") // the libc name
        static native int memfd_create(String name, int flags) throws LastErrorException;

        static native int fallocate(int descriptor, int mode, long offset, long length) throws LastErrorException;

        static native int fcntl(int descriptor, int command, int argument) throws LastErrorException;

        static native int open(String path, int flags) throws LastErrorException;

        static native int close(int descriptor);
    }
}
