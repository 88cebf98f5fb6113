package io.fizeau.transports.file;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Deletes the files and directories that transports create. Deletion is not recursive and does not follow symbolic
 * links. Thread-safe.
 */
public final class OwnedFiles {
    private OwnedFiles() {}

    /**
     * Deletes the matching regular files of a directory that Fizeau created, then the directory if it is empty. Keeps
     * all other entries. Does nothing if the path is missing or is not a directory.
     *
     * @param glob the pattern that matches the names of the files that the transport creates.
     * @throws IOException if a matching file cannot be deleted.
     */
    public static void delete(final Path directory, final String glob) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
            for (final Path file : files) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    Files.deleteIfExists(file);
                }
            }
            Files.delete(directory);
        } catch (final DirectoryNotEmptyException | NoSuchFileException ignored) {
            // The directory contains the user's files, or another process has deleted it.
        } catch (final DirectoryIteratorException e) {
            throw e.getCause();
        }
    }
}
