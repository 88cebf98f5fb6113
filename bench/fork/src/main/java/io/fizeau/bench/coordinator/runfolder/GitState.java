package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.results.run.ProjectCommit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** Reads the commit of a git working tree, and whether its tracked files have changed. It reads nothing about remotes. Stateless. */
public final class GitState {
    private GitState() {}

    /** Returns the state of the working tree that contains a file or directory; empty if there is none, or git cannot read it. */
    public static Optional<ProjectCommit> around(final Path code) {
        final Path path = code.toAbsolutePath();
        try {
            return Optional.of(read(Files.isDirectory(path) ? path : path.resolveSibling(".")));
        } catch (final IOException e) {
            return Optional.empty();
        }
    }

    /** Throws with git's reason if the directory is not in a working tree with a commit. */
    static ProjectCommit read(final Path directory) throws IOException {
        try {
            final String[] head = GitCommand.run(
                            directory, "show", "--no-patch", "--no-show-signature", "--format=%H %ct", "HEAD")
                    .split(" ", -1);
            final String changes = GitCommand.run(directory, "status", "--porcelain", "--untracked-files=no");
            return new ProjectCommit(
                    head[0], Instant.ofEpochSecond(Long.parseLong(head[1])).toString(), !changes.isEmpty());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
