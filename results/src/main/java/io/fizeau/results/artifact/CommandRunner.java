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
     * @param logFile the file for all output of the command; overwritten if it exists.
     * @param inactivityTimeout the maximum time without output, after which the process tree is killed.
     * @param progress receives each output line, on other threads.
     * @throws IOException if the command cannot be started or the log cannot be written.
     */
    CommandExit run(List<String> command, Path logFile, Duration inactivityTimeout, Consumer<String> progress)
            throws IOException;
}
