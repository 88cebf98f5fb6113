package io.fizeau.transports.socket;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostPlatform;
import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The file of a listening Unix domain socket. It is accessible only to its owner and is removed with the listener.
 * Immutable and thread-safe.
 *
 * <p>A stale socket file of the same user is replaced. Any other existing file is left alone and the bind fails.
 *
 * <p>The kernel creates a socket file according to the umask, and it accepts connections immediately. The socket is
 * therefore bound in a private directory, restricted, and then hard-linked to its final path. Tools such as {@code ss}
 * show the temporary path.
 */
public final class SocketFile implements Closeable {
    /** The capacity of {@code sun_path} on Linux, excluding the terminating NUL. */
    private static final int MAX_PATH_BYTES = 107;

    private static final int S_IFMT = 0xf000;
    private static final int S_IFSOCK = 0xc000;
    private static final int NAME_RADIX = 36;
    private static final int NAME_COUNT = NAME_RADIX * NAME_RADIX * NAME_RADIX * NAME_RADIX * NAME_RADIX;
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Path path;
    private final Object fileKey;

    private SocketFile(final Path path, final Object fileKey) {
        this.path = path;
        this.fileKey = fileKey;
    }

    /**
     * Converts an absolute path to a socket address.
     *
     * @throws TransportException if the path is too long.
     */
    public static UnixDomainSocketAddress address(final String path) {
        final int pathBytes = path.getBytes(StandardCharsets.UTF_8).length;
        if (pathBytes > MAX_PATH_BYTES) {
            throw TransportException.badRequest("address " + path + " is " + pathBytes
                    + " bytes long: a Unix socket path is limited to " + MAX_PATH_BYTES + " (108 including the NUL)");
        }
        return UnixDomainSocketAddress.of(path);
    }

    /**
     * Binds a socket to an absolute path and starts listening.
     *
     * @param channel an unbound Unix domain socket. The caller keeps ownership, also on failure.
     * @return the file, to be closed after the channel.
     * @throws TransportException if the path is occupied or unusable. No file is left behind.
     */
    public static SocketFile bind(final ServerSocketChannel channel, final String path, final int backlog) {
        final Path file = address(path).getPath();
        try {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                removeStale(file);
            }
            bindPrivately(channel, file, backlog);
            return new SocketFile(file, fileKey(file));
        } catch (final FileAlreadyExistsException e) {
            throw TransportException.badRequest(
                    "address " + path + " is taken: "
                            + (e.getReason() == null ? "a file was created there concurrently" : e.getReason())
                            + "; choose another path",
                    e);
        } catch (final IOException e) {
            throw TransportException.badRequest(
                    "cannot listen at " + path + ": " + describe(e)
                            + "; choose a path in an existing directory that this user can write to",
                    e);
        }
    }

    private static void bindPrivately(final ServerSocketChannel channel, final Path file, final int backlog)
            throws IOException {
        final Path privateDirectory = Files.createDirectory(
                file.resolveSibling(
                        ".f" + Integer.toString(ThreadLocalRandom.current().nextInt(NAME_COUNT), NAME_RADIX)),
                OWNER_ONLY);
        final Path temporaryPath = privateDirectory.resolve("s");
        try {
            channel.bind(address(temporaryPath.toString()), backlog);
            Files.setPosixFilePermissions(temporaryPath, PosixFilePermissions.fromString("rw-------"));
            Files.createLink(file, temporaryPath);
        } finally {
            Files.deleteIfExists(temporaryPath);
            Files.delete(privateDirectory);
        }
    }

    /** Removes the file, unless it has been replaced. */
    @Override
    public void close() throws IOException {
        try {
            if (fileKey.equals(fileKey(path))) {
                Files.deleteIfExists(path);
            }
        } catch (final NoSuchFileException e) {
            return; // already removed
        }
    }

    private static void removeStale(final Path file) throws IOException {
        if (!isSocket(file)) {
            throw pathOccupied(file, "the existing file is not a socket");
        }
        if (!Files.getOwner(file, LinkOption.NOFOLLOW_LINKS)
                .equals(HostPlatform.current().currentUser())) {
            throw pathOccupied(
                    file,
                    "the socket there belongs to "
                            + Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).getName());
        }
        if (hasListener(file)) {
            throw pathOccupied(file, "another process listens there");
        }
        Files.deleteIfExists(file);
    }

    private static boolean isSocket(final Path file) throws IOException {
        final int mode = (Integer) Files.getAttribute(file, "unix:mode", LinkOption.NOFOLLOW_LINKS);
        return (mode & S_IFMT) == S_IFSOCK;
    }

    /** Probes with a non-blocking connect. A full backlog also indicates a listener. */
    private static boolean hasListener(final Path file) throws IOException {
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            probe.configureBlocking(false);
            probe.connect(UnixDomainSocketAddress.of(file));
            return true;
        } catch (final ConnectException e) {
            return false;
        } catch (final SocketException e) {
            return true;
        }
    }

    private static Object fileKey(final Path file) throws IOException {
        return Files.getAttribute(file, "unix:dev", LinkOption.NOFOLLOW_LINKS)
                + ":"
                + Files.getAttribute(file, "unix:ino", LinkOption.NOFOLLOW_LINKS);
    }

    private static FileAlreadyExistsException pathOccupied(final Path file, final String reason) {
        return new FileAlreadyExistsException(file.toString(), null, reason);
    }

    private static String describe(final IOException e) {
        return e instanceof NoSuchFileException
                ? "the parent directory does not exist"
                : String.valueOf(e.getMessage());
    }
}
