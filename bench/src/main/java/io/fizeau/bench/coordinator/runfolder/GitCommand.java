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
        withoutInheritedRepository(builder).redirectError(ProcessBuilder.Redirect.DISCARD);
        // Redirects to a file, so that a hung git cannot block this thread in a read.
        final Path outputFile = Files.createTempFile("fizeau-git", ".txt");
        try {
            final Process process = builder.redirectOutput(outputFile.toFile()).start();
            process.getOutputStream().close();
            if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IOException("git " + arguments[0] + " took longer than " + TIMEOUT_S + " s");
            }
            if (process.exitValue() != 0) {
                throw new IOException("git " + arguments[0] + " failed with exit status " + process.exitValue());
            }
            return Files.readString(outputFile, StandardCharsets.UTF_8).strip();
        } finally {
            Files.deleteIfExists(outputFile);
        }
    }

    /** Removes the variables with which a git hook would redirect the process to the user's repository. Returns the builder. */
    public static ProcessBuilder withoutInheritedRepository(final ProcessBuilder builder) {
        List.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_PREFIX")
                .forEach(builder.environment()::remove);
        return builder;
    }
}
