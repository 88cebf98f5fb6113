package io.fizeau.transports.shm;

import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.file.OwnedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The rendezvous directory at a listener's address, accessible only to its owner. It contains the listener's rendezvous
 * file and the files of pending connect requests. The listener's file refers to the doorbell page: shared memory in
 * which a client changes a word to signal a new request. The directory is published and removed atomically by renaming,
 * and is removed when its listener closes or its process exits.
 *
 * <p>{@link #pendingRequests()} must be called by one thread at a time; {@link #close()} is thread-safe.
 */
final class ListenerDirectory {
    /** The file name suffix of connect requests. */
    static final String REQUEST_SUFFIX = ".connection";

    private static final String LISTENER_FILE = "listener";
    private static final String PENDING_SUFFIX = ".pending";
    private static final Pattern REQUEST_NAME_PATTERN =
            Pattern.compile("(\\d{1,18})-\\d{1,9}\\.(?:(connection)|pending)");
    private static final AtomicInteger REQUEST_COUNTER = new AtomicInteger();
    private static final Set<ListenerDirectory> OPEN_DIRECTORIES = ConcurrentHashMap.newKeySet();

    static {
        addShutdownHook();
    }

    private final LocalPath address;
    private final Path path;
    private final RendezvousFile listenerFile;
    private final SealedMemory memory;
    private final MappedByteBuffer page;
    private final UnsafeBuffer doorbell;
    private final MappingGuard doorbellGuard = new MappingGuard();
    private long lastDoorbellValue;
    private volatile boolean isClosed; // written by the closing thread
    private boolean isUnmapped; // guarded by this

    private ListenerDirectory(final LocalPath address, final RendezvousFile listenerFile, final SealedMemory memory)
            throws IOException {
        this.address = address;
        this.listenerFile = listenerFile;
        this.path = Path.of(address.path());
        this.memory = memory;
        this.page = memory.map();
        this.doorbell = new UnsafeBuffer(page);
    }

    /**
     * Creates the directory, replacing a stale one left by a dead listener of the same user.
     *
     * @throws TransportException if the path is occupied by something else, or creation fails.
     */
    static ListenerDirectory create(final LocalPath address, final int maxMessageBytes, final ProcessIdentity self) {
        final Path path = Path.of(address.path());
        final Path stagingPath = uniqueSibling(path, "new");
        SealedMemory memory = null;
        try {
            Files.createDirectory(
                    stagingPath, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            memory = SealedMemory.create(ShmLayout.PAGE_BYTES);
            final RendezvousFile listenerFile =
                    new RendezvousFile(RendezvousFileKind.LISTENER, maxMessageBytes, self, memory.descriptor());
            listenerFile.write(stagingPath.resolve(LISTENER_FILE));
            final ListenerDirectory directory = new ListenerDirectory(address, listenerFile, memory);
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                removeStale(address, path, self);
            }
            publish(stagingPath, path, address);
            OPEN_DIRECTORIES.add(directory);
            return directory;
        } catch (final IOException | RuntimeException e) {
            CloseHelper.quietClose(memory);
            delete(stagingPath);
            throw e instanceof IOException failure ? cannotListen(address, failure) : (RuntimeException) e;
        }
    }

    private static void addShutdownHook() {
        try {
            Runtime.getRuntime()
                    .addShutdownHook(
                            new Thread(() -> OPEN_DIRECTORIES.forEach(ListenerDirectory::close), "fizeau-shm-exit"));
        } catch (final IllegalStateException e) {
            // The JVM is already shutting down. Listeners must close themselves, or the next process cleans up.
            return;
        }
    }

    /** Excludes a directory from the removal at process exit. */
    static void deregister(final ListenerDirectory directory) {
        OPEN_DIRECTORIES.remove(directory);
    }

    private static void publish(final Path stagingPath, final Path path, final LocalPath address) throws IOException {
        try {
            Files.move(stagingPath, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (final FileSystemException e) {
            // The JDK has no specific exception for renaming onto an existing directory.
            if (Files.exists(path.resolve(LISTENER_FILE))) {
                throw addressInUse(address);
            }
            throw e;
        }
    }

    private static TransportException cannotListen(final LocalPath address, final IOException cause) {
        final boolean isPathError = cause instanceof FileSystemException;
        return new TransportException(
                isPathError ? RecoveryAction.ABORT : RecoveryAction.FAIL_BENCHMARK,
                "cannot listen at " + address.text() + ": " + cause
                        + (isPathError ? "; choose a path in a directory that this user can write to" : ""),
                cause);
    }

    /** Removes the directory of a dead listener. Throws unless the directory is known to be stale. */
    private static void removeStale(final LocalPath address, final Path path, final ProcessIdentity self)
            throws IOException {
        final RendezvousFile existingFile;
        try {
            existingFile = read(path);
        } catch (final NoSuchFileException e) {
            return; // removed concurrently
        } catch (final IOException e) {
            throw TransportException.badRequest(
                    "address " + address.text() + " is occupied: " + e.getMessage()
                            + "; remove it, or choose another path",
                    e);
        }
        if (ProcessMonitor.isAlive(existingFile.owner(), self)) {
            throw addressInUse(address);
        }
        if (!removeIfDead(path, self)) {
            throw addressInUse(address);
        }
    }

    /**
     * Removes the directory of a dead listener. A new listener may take over the path at any time, so the directory is
     * first renamed and then checked under its private name.
     *
     * @return true if the path is free, false if it is now occupied by something else.
     * @throws IOException if the rename fails.
     */
    static boolean removeIfDead(final Path path, final ProcessIdentity self) throws IOException {
        final Path tombstonePath = uniqueSibling(path, "gone");
        try {
            Files.move(path, tombstonePath, StandardCopyOption.ATOMIC_MOVE);
        } catch (final NoSuchFileException e) {
            return true; // removed concurrently
        }
        if (!isDead(tombstonePath, self)) {
            restore(tombstonePath, path);
            return false;
        }
        delete(tombstonePath);
        if (Files.exists(tombstonePath)) {
            restore(tombstonePath, path); // it contains the user's files
            return false;
        }
        return true;
    }

    private static boolean isDead(final Path directory, final ProcessIdentity self) {
        try {
            return !ProcessMonitor.isAlive(read(directory).owner(), self);
        } catch (final IOException e) {
            return false;
        }
    }

    /**
     * Renames a directory back to its original path, unless that path is in use by now. A listener's directory is never
     * empty, so the rename cannot replace another listener's directory. On failure, the directory keeps its temporary
     * name, because it belongs to another process and must not be deleted.
     */
    private static void restore(final Path tombstonePath, final Path path) {
        try {
            Files.move(tombstonePath, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (final IOException e) {
            return; // the path was taken concurrently
        }
    }

    /**
     * Reads the rendezvous file of the listener at the given path.
     *
     * @throws NoSuchFileException if the path does not exist.
     * @throws IOException if the path is not a listener of this user.
     */
    static RendezvousFile read(final Path path) throws IOException {
        final Path file = path.resolve(LISTENER_FILE);
        Object fileKey = RendezvousFile.requireOwnedByUser(path, true);
        while (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            final Object currentFileKey =
                    RendezvousFile.requireOwnedByUser(path, true); // throws if the directory is gone
            if (currentFileKey.equals(fileKey)) {
                throw new IOException("the directory was not created by a listener");
            }
            fileKey = currentFileKey; // another listener has replaced a dead one
        }
        return RendezvousFile.read(file, RendezvousFileKind.LISTENER);
    }

    /**
     * Submits a connect request and rings the doorbell.
     *
     * @param path the listener's directory.
     * @param listenerFile the listener's rendezvous file.
     * @param connectionFile the rendezvous file of the new connection.
     * @return the path of the request, which the listener deletes.
     * @throws IOException if the listener is gone; the request is then removed.
     */
    static Path submitRequest(final Path path, final RendezvousFile listenerFile, final RendezvousFile connectionFile)
            throws IOException {
        final String name = connectionFile.owner().pid() + "-" + REQUEST_COUNTER.incrementAndGet();
        final Path pendingPath = path.resolve(name + PENDING_SUFFIX);
        final Path requestPath = path.resolve(name + REQUEST_SUFFIX);
        try (SealedMemory page = listenerFile.openMemory()) {
            connectionFile.write(pendingPath);
            Files.move(pendingPath, requestPath, StandardCopyOption.ATOMIC_MOVE);
            // Any new value signals the request. If concurrent writes overwrite each other, the listener's directory
            // scan still finds both requests.
            page.write(ByteBuffer.allocate(Long.BYTES).putLong(0, System.nanoTime()), ShmLayout.DOORBELL_OFFSET);
            return requestPath;
        } catch (final IOException e) {
            Files.deleteIfExists(pendingPath);
            Files.deleteIfExists(requestPath);
            throw e;
        }
    }

    LocalPath address() {
        return address;
    }

    /**
     * Returns whether the doorbell has changed since the last call. While the doorbell is unchanged, the call is as
     * cheap as reading private memory.
     */
    boolean pollDoorbell() {
        doorbellGuard.enter();
        try {
            if (isClosed) {
                return false;
            }
            final long doorbellValue = doorbell.getLongVolatile(ShmLayout.DOORBELL_OFFSET);
            final boolean hasChanged = doorbellValue != lastDoorbellValue;
            lastDoorbellValue = doorbellValue;
            return hasChanged;
        } finally {
            doorbellGuard.exit();
        }
    }

    /** Returns the files of pending connect requests, and deletes incomplete requests of dead processes. */
    List<Path> pendingRequests() throws IOException {
        final List<Path> requests = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (final Path file : files) {
                final Matcher matcher = REQUEST_NAME_PATTERN.matcher(String.valueOf(file.getFileName()));
                if (!matcher.matches()) {
                    continue;
                }
                if (matcher.group(2) != null) {
                    requests.add(file);
                } else if (ProcessHandle.of(Long.parseLong(matcher.group(1))).isEmpty()) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (final DirectoryIteratorException e) {
            throw e.getCause();
        }
        return isClosed ? List.of() : requests; // if closed concurrently, the directory may belong to another listener
    }

    /** Removes the directory unless it now belongs to another listener, and rejects pending connect requests. */
    void close() {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
        }
        deregister(this);
        // Rename first, so that no new requests arrive.
        final Path tombstonePath = uniqueSibling(path, "gone");
        try {
            Files.move(path, tombstonePath, StandardCopyOption.ATOMIC_MOVE);
            if (isOwnDirectory(tombstonePath)) {
                rejectAll(tombstonePath);
                delete(tombstonePath);
            }
        } catch (final IOException e) {
            // Already removed by another process of this user. Pending clients will time out.
            delete(tombstonePath);
        }
        restore(tombstonePath, path); // no effect unless it still contains files
        memory.close();
        tryUnmap();
    }

    private boolean isOwnDirectory(final Path directory) {
        try {
            return listenerFile.equals(read(directory));
        } catch (final IOException e) {
            return false;
        }
    }

    private static void rejectAll(final Path directory) throws IOException {
        try (DirectoryStream<Path> pendingRequests = Files.newDirectoryStream(directory, '*' + REQUEST_SUFFIX)) {
            for (final Path request : pendingRequests) {
                try (SealedMemory memory = RendezvousFile.read(request, RendezvousFileKind.CONNECTION)
                        .openMemory()) {
                    ShmRings.reject(memory);
                }
            }
        }
    }

    /** Unmaps the listener's page after close, unless another thread is reading the doorbell. */
    synchronized boolean tryUnmap() {
        if (isClosed && !isUnmapped && !doorbellGuard.isInUse()) {
            isUnmapped = true;
            BufferUtil.free(page);
        }
        return isUnmapped;
    }

    static void delete(final Path directory) {
        try {
            OwnedFiles.delete(
                    directory,
                    '{' + LISTENER_FILE + ",[0-9]*-[0-9]*" + REQUEST_SUFFIX + ",[0-9]*-[0-9]*" + PENDING_SUFFIX + '}');
        } catch (final IOException ignored) {
            // The remaining rendezvous files hold no shared memory.
        }
    }

    /** Returns an unused sibling path. */
    static Path uniqueSibling(final Path path, final String suffix) {
        return path.resolveSibling(path.getFileName() + "." + UUID.randomUUID() + '.' + suffix);
    }

    private static TransportException addressInUse(final LocalPath address) {
        return new TransportException(
                RecoveryAction.RETRY, "address " + address.text() + " is taken: choose another path");
    }
}
