package io.fizeau.results.document;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.UUID;

/**
 * Writes user-specified output files. A regular file is replaced atomically. A symbolic link is followed and preserved.
 * Other targets, such as devices and pipes, are written in place. Stateless.
 */
public final class OutputFile {
    private static final Set<Path> STDOUT_PATHS =
            Set.of(Path.of("/dev/stdout"), Path.of("/dev/fd/1"), Path.of("/proc/self/fd/1"));

    private OutputFile() {}

    /** Returns whether the path refers to the standard output of this process. */
    public static boolean isStandardOutput(final Path file) {
        return STDOUT_PATHS.contains(file.normalize());
    }

    /**
     * Writes text in UTF-8. The parent directory must exist.
     *
     * @throws IOException if the file cannot be written; a regular file is then unchanged.
     */
    public static void write(final Path file, final String text) throws IOException {
        final byte[] content = text.getBytes(StandardCharsets.UTF_8);
        if (isStandardOutput(file)) {
            // Reopening stdout would get a separate file offset and overwrite output that was already redirected.
            final FileOutputStream out = new FileOutputStream(FileDescriptor.out);
            out.write(content);
            return;
        }
        if (isWrittenInPlace(file)) {
            Files.write(file, content, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            return;
        }
        writeNoFollow(resolveTarget(file), text);
    }

    /**
     * Atomically replaces a directory entry with a regular file in UTF-8. If the entry is a symbolic link or a pipe, it
     * is replaced rather than opened. Use this method for paths that the user did not specify.
     *
     * @throws IOException if the file cannot be written; the entry is then unchanged.
     */
    public static void writeNoFollow(final Path resolveTarget, final String text) throws IOException {
        final byte[] content = text.getBytes(StandardCharsets.UTF_8);
        final Path tempFile = temporarySibling(resolveTarget);
        try {
            Files.write(tempFile, content, StandardOpenOption.CREATE_NEW);
            replace(resolveTarget, tempFile);
        } finally {
            Files.deleteIfExists(tempFile);
        }
    }

    /**
     * Moves the content of a completed temporary file to the destination and deletes the temporary file.
     *
     * @param tempFile must be on the same file system as the destination.
     * @param file the destination, which need not exist.
     * @throws IOException if the destination cannot be written.
     */
    public static void publish(final Path tempFile, final Path file) throws IOException {
        if (isWrittenInPlace(file)) {
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                Files.copy(tempFile, out);
            }
            Files.delete(tempFile);
        } else if (Files.isSymbolicLink(file)) {
            // The link may point to another file system, where an atomic move is impossible.
            final Path resolveTarget = resolveTarget(file);
            final Path tempCopy = temporarySibling(resolveTarget);
            Files.copy(tempFile, tempCopy);
            replace(resolveTarget, tempCopy);
            Files.delete(tempFile);
        } else {
            replace(file, tempFile);
        }
    }

    private static Path temporarySibling(final Path file) {
        return file.resolveSibling("." + UUID.randomUUID() + ".part");
    }

    private static void replace(final Path file, final Path tempFile) throws IOException {
        Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns true for special files and for dangling symbolic links, whose target is then created. */
    private static boolean isWrittenInPlace(final Path file) {
        return Files.exists(file) ? !Files.isRegularFile(file) : Files.isSymbolicLink(file);
    }

    private static Path resolveTarget(final Path file) throws IOException {
        return Files.exists(file) ? file.toRealPath() : file;
    }
}
