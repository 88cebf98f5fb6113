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
 * Writes files to where the user wants them. A regular file appears whole or stays as it was. A symbolic link is followed and stays a
 * link. Into anything else, such as a device or a pipe, the content is written. Stateless.
 */
public final class OutputFile {
    private static final Set<Path> STANDARD_OUTPUT =
            Set.of(Path.of("/dev/stdout"), Path.of("/dev/fd/1"), Path.of("/proc/self/fd/1"));

    private OutputFile() {}

    /**
     * {@return whether this is another name for the standard output of this process}
     *
     * @param file any path.
     */
    public static boolean isStandardOutput(final Path file) {
        return STANDARD_OUTPUT.contains(file.normalize());
    }

    /**
     * Writes a text in UTF-8.
     *
     * @param file where to; its folder must be there.
     * @param text the whole content.
     * @throws IOException if the file cannot be written; a regular file is then as it was before.
     */
    public static void write(final Path file, final String text) throws IOException {
        final byte[] content = text.getBytes(StandardCharsets.UTF_8);
        if (isStandardOutput(file)) {
            // Opened anew it would have a position of its own, and overwrite what was redirected before.
            final FileOutputStream out = new FileOutputStream(FileDescriptor.out);
            out.write(content);
            return;
        }
        if (isWrittenInPlace(file)) {
            Files.write(file, content, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            return;
        }
        writeNoFollow(target(file), text);
    }

    /**
     * Atomically replaces a directory entry with a regular file in UTF-8. A symlink or pipe of that name is replaced, not
     * opened. Use this for a path that the user did not name.
     *
     * @throws IOException if the file cannot be written; the entry is then unchanged.
     */
    public static void writeNoFollow(final Path target, final String text) throws IOException {
        final byte[] content = text.getBytes(StandardCharsets.UTF_8);
        final Path aside = temporarySibling(target);
        try {
            Files.write(aside, content, StandardOpenOption.CREATE_NEW);
            replace(target, aside);
        } finally {
            Files.deleteIfExists(aside);
        }
    }

    /**
     * Gives the content of a finished file to another, and removes the first.
     *
     * @param aside the finished file, on the same file system as the other.
     * @param file what gets the content; need not be there.
     * @throws IOException if the file cannot be written.
     */
    public static void publish(final Path aside, final Path file) throws IOException {
        if (isWrittenInPlace(file)) {
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                Files.copy(aside, out);
            }
            Files.delete(aside);
        } else if (Files.isSymbolicLink(file)) {
            // The link may lead to another file system, onto which nothing can be moved at once.
            final Path target = target(file);
            final Path beside = temporarySibling(target);
            Files.copy(aside, beside);
            replace(target, beside);
            Files.delete(aside);
        } else {
            replace(file, aside);
        }
    }

    private static Path temporarySibling(final Path file) {
        return file.resolveSibling("." + UUID.randomUUID() + ".part");
    }

    private static void replace(final Path file, final Path aside) throws IOException {
        Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Through a link that leads to nothing yet, the file is made where the link points. */
    private static boolean isWrittenInPlace(final Path file) {
        return Files.exists(file) ? !Files.isRegularFile(file) : Files.isSymbolicLink(file);
    }

    private static Path target(final Path file) throws IOException {
        return Files.exists(file) ? file.toRealPath() : file;
    }
}
