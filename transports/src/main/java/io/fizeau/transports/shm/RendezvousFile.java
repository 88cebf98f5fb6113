package io.fizeau.transports.shm;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/**
 * A small file that advertises shared memory to other processes of the same user: a listener's doorbell page or a
 * pending connection. The file is read and validated, never mapped. Immutable and thread-safe.
 *
 * @param kind the kind of memory.
 * @param maxMessageBytes the maximum message length.
 * @param owner the process that owns the memory.
 * @param descriptor the memory's file descriptor in that process.
 */
record RendezvousFile(RendezvousFileKind kind, int maxMessageBytes, ProcessIdentity owner, int descriptor) {
    /** Must change with any incompatible change of the layout or protocol. */
    private static final long VERSION = 1;

    private static final int VERSION_OFFSET = 8;
    private static final int MAX_MESSAGE_OFFSET = 16;
    private static final int DESCRIPTOR_OFFSET = 20;
    private static final int OWNER_OFFSET = 24;
    private static final int FILE_BYTES = OWNER_OFFSET + ProcessIdentity.BYTES;

    private static final Set<PosixFilePermission> OWNER_PERMISSIONS = EnumSet.of(
            PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE);

    /** Writes this record to a file that must not exist yet. */
    void write(final Path path) throws IOException {
        final ByteBuffer out = ByteBuffer.allocate(FILE_BYTES);
        out.order(ByteOrder.nativeOrder())
                .putLong(0, kind.magic)
                .putLong(VERSION_OFFSET, VERSION)
                .putInt(MAX_MESSAGE_OFFSET, maxMessageBytes)
                .putInt(DESCRIPTOR_OFFSET, descriptor);
        owner.write(out, OWNER_OFFSET);
        Files.createFile(path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        // No CREATE option: the directory may belong to another listener by now.
        Files.write(path, out.array(), StandardOpenOption.WRITE);
    }

    /**
     * Reads and validates a file.
     *
     * @param kind the expected kind.
     * @throws IOException if the file is invalid or not owned by this user.
     */
    static RendezvousFile read(final Path path, final RendezvousFileKind kind) throws IOException {
        requireOwnedByUser(path, false);
        final ByteBuffer in;
        try (InputStream file = Files.newInputStream(path, LinkOption.NOFOLLOW_LINKS)) {
            in = ByteBuffer.wrap(file.readNBytes(FILE_BYTES + 1)).order(ByteOrder.nativeOrder());
        }
        if (in.capacity() != FILE_BYTES || in.getLong(0) != kind.magic) {
            throw new IOException("the file is not an shm rendezvous file");
        }
        if (in.getLong(VERSION_OFFSET) != VERSION) {
            throw new IOException("the peer's protocol version is " + in.getLong(VERSION_OFFSET) + ", but " + VERSION
                    + " is required: run the same build on client and server");
        }
        final int maxMessageBytes = in.getInt(MAX_MESSAGE_OFFSET);
        if (maxMessageBytes < ShmLayout.MIN_MESSAGE_LIMIT_BYTES
                || maxMessageBytes > ShmLayout.MAX_MESSAGE_LIMIT_BYTES) {
            throw new IOException("the peer's maxMessage is " + maxMessageBytes);
        }
        return new RendezvousFile(
                kind, maxMessageBytes, ProcessIdentity.read(in, OWNER_OFFSET), in.getInt(DESCRIPTOR_OFFSET));
    }

    /**
     * Opens the advertised memory.
     *
     * @throws IOException see {@link SealedMemory#open}.
     */
    SealedMemory openMemory() throws IOException {
        return SealedMemory.open(
                owner.pid(),
                descriptor,
                kind == RendezvousFileKind.LISTENER
                        ? ShmLayout.PAGE_BYTES
                        : ShmLayout.connectionBytes(maxMessageBytes));
    }

    /**
     * Checks the type, owner and permissions of a path before it is opened. Does not follow symbolic links.
     *
     * @param isDirectory whether to expect a directory rather than a regular file. The type is checked because opening
     *     a FIFO would block.
     * @return the file key, which distinguishes this file from a later file of the same name.
     * @throws IOException if the type is wrong, another user owns the file, or other users have access to it.
     */
    static Object requireOwnedByUser(final Path path, final boolean isDirectory) throws IOException {
        final PosixFileAttributes attributes =
                Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (isDirectory ? !attributes.isDirectory() : !attributes.isRegularFile()) {
            throw new IOException(
                    isDirectory ? "the path is not a listener directory" : "the path is not a regular file");
        }
        final Object ownerUid = Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS);
        final Object currentUid = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        if (!ownerUid.equals(currentUid)) {
            throw new IOException("it belongs to user " + ownerUid + ", and this process runs as user " + currentUid);
        }
        if (!OWNER_PERMISSIONS.containsAll(attributes.permissions())) {
            throw new IOException("the path is accessible to group or others");
        }
        return attributes.fileKey();
    }
}
