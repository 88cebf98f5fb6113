package io.fizeau.core.process;

import java.util.ArrayList;
import java.util.List;

/** Runs scripts that clean up after this JVM, and must therefore survive a signal to its process group. Stateless. */
public final class DetachedShell {
    /** A child of the JVM leads no process group, so {@code setsid} does not fork, and the process ID stays the same. */
    private static final String DETACH = "command -v setsid >/dev/null && exec setsid \"$@\"; exec \"$@\"";

    private DetachedShell() {}

    /**
     * Returns a builder of a POSIX shell in a session of its own; without {@code setsid}, as on macOS, in that of this JVM.
     *
     * @param arguments the name of the process ({@code $0}), and then the script's arguments.
     */
    public static ProcessBuilder of(final String script, final String... arguments) {
        final List<String> command = new ArrayList<>(List.of("sh", "-c", DETACH, "sh", "sh", "-c", script));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }
}
