package io.fizeau.transports.keys;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostPlatform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/** Creates and verifies files and directories that only their owner can access. Stateless. */
final class OwnerOnlyFiles {
    private static final Set<PosixFilePermission> FILE_PERMISSIONS = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> DIRECTORY_PERMISSIONS = PosixFilePermissions.fromString("rwx------");

    private OwnerOnlyFiles() {}

    /** Returns the attribute that makes a new directory owner-only from its creation. */
    static FileAttribute<Set<PosixFilePermission>> directoryAttribute() {
        return PosixFilePermissions.asFileAttribute(DIRECTORY_PERMISSIONS);
    }

    /** Writes a new owner-only file. */
    static void write(final Path file, final byte[] content) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(FILE_PERMISSIONS));
        Files.write(file, content);
    }

    /** Makes an existing file owner-only. */
    static void restrictToOwner(final Path file) throws IOException {
        Files.setPosixFilePermissions(file, FILE_PERMISSIONS);
    }

    /** Rejects a path that belongs to another user or is accessible to others. */
    static void requireOwnerOnly(final Path path) {
        final Set<PosixFilePermission> excessPermissions;
        try {
            if (!Files.getOwner(path).equals(HostPlatform.current().currentUser())) {
                throw TransportException.badRequest(path + " is not used: it belongs to "
                        + Files.getOwner(path).getName()
                        + ", who could read or change it; select another directory with keys=DIR");
            }
            excessPermissions = EnumSet.copyOf(DIRECTORY_PERMISSIONS);
            excessPermissions.addAll(Files.getPosixFilePermissions(path));
            excessPermissions.removeAll(DIRECTORY_PERMISSIONS);
        } catch (final IOException | UnsupportedOperationException e) {
            throw TransportException.badRequest(
                    path + " is not used: its permissions cannot be checked (" + e + ")", e);
        }
        if (!excessPermissions.isEmpty()) {
            throw TransportException.badRequest(
                    path + " is not used: other users can access it; if it is not compromised, run: chmod go= " + path);
        }
    }
}
