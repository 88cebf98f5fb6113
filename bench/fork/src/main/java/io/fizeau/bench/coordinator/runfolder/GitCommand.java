package io.fizeau.bench.coordinator.runfolder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A wrapper for the {@code git} command. Unlike code that reads {@code .git} directly, the command supports every
 * repository format. Stateless.
 */
public final class GitCommand {
    private static final long TIMEOUT_S = 20;

    private GitCommand() {}

    /** A command that has ended with an error. The message quotes git's reason on one line. */
    public static final class Failure extends IOException {
        private static final long serialVersionUID = 1L;

        private final int exitStatus;

        private Failure(final String command, final int exitStatus, final String reason) {
            super("git " + command + " failed"
                    + (reason.isBlank()
                            ? " with exit status " + exitStatus
                            : ": " + reason.strip().replaceAll("[\\s\\p{Cntrl}]+", " ")));
            this.exitStatus = exitStatus;
        }

        /** Returns git's exit status. */
        public int exitStatus() {
            return exitStatus;
        }
    }

    /**
     * Runs a read-only git command and returns its output, stripped of surrounding whitespace.
     *
     * @throws IOException if {@code git} is missing, fails or times out.
     * @throws InterruptedException if the calling thread is interrupted.
     */
    public static String run(final Path workingTree, final String... arguments)
            throws IOException, InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder("git", "--no-optional-locks", "-C", workingTree.toString());
        builder.command().addAll(List.of(arguments));
        withoutInheritedRepository(builder);
        // Redirects to files, so that a hung git cannot block this thread in a read.
        final Path outputFile = Files.createTempFile("fizeau-git", ".txt");
        final Path errorFile = Files.createTempFile("fizeau-git", ".txt");
        try {
            final Process process = builder.redirectOutput(outputFile.toFile())
                    .redirectError(errorFile.toFile())
                    .start();
            process.getOutputStream().close();
            if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IOException("git " + arguments[0] + " took longer than " + TIMEOUT_S + " s");
            }
            if (process.exitValue() != 0) {
                throw new Failure(
                        arguments[0],
                        process.exitValue(),
                        new String(Files.readAllBytes(errorFile), StandardCharsets.UTF_8));
            }
            return Files.readString(outputFile, StandardCharsets.UTF_8).strip();
        } finally {
            Files.deleteIfExists(outputFile);
            Files.deleteIfExists(errorFile);
        }
    }

    /** Removes the variables with which a git hook would redirect the process to the user's repository. Returns the builder. */
    public static ProcessBuilder withoutInheritedRepository(final ProcessBuilder builder) {
        List.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_PREFIX")
                .forEach(builder.environment()::remove);
        return builder;
    }
}
