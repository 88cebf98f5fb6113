package io.fizeau.results.artifact;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Runs external commands, such as {@code ./fizeau} and {@code ./mvnw}. */
public interface CommandRunner {
    /**
     * Runs a command in the working tree and waits for it to exit.
     *
     * @param command the program and its arguments.
     * @param log the file for all its output; overwritten if it exists.
     * @param inactivityTimeout the max time without output, after which the process tree is killed.
     * @param progress receives each output line, on other threads.
     * @throws IOException if the command cannot be started or the log cannot be written.
     */
    CommandExit run(List<String> command, Path log, Duration inactivityTimeout, Consumer<String> progress)
            throws IOException;
}
