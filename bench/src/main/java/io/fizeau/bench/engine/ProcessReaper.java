package io.fizeau.bench.engine;

import io.fizeau.core.process.DetachedShell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A watchdog process that terminates other processes if this JVM is killed. It is needed because a child JVM that was
 * stopped by SIGSTOP reacts neither to end-of-file on its input nor to SIGTERM. Not thread-safe.
 */
public final class ProcessReaper implements AutoCloseable {
    /**
     * The watchdog script. Each input line is a list of process IDs. At end-of-file, the script terminates the
     * processes in the last list.
     */
    private static final String SCRIPT = """
            trap '' INT HUP TERM
            pids=
            while read -r line; do pids=$line; done
            kill -TERM $pids
            kill -CONT $pids
            for attempt in 1 2 3; do
                alive=
                for pid in $pids; do kill -0 $pid && alive="$alive $pid"; done
                pids=$alive
                [ -n "$pids" ] || exit 0
                sleep 1
            done
            kill -KILL $pids
            """;

    private final Process process;

    /** Starts the watchdog, with no guarded processes. */
    public ProcessReaper() throws IOException {
        process = DetachedShell.of(SCRIPT, "fizeau-guardian")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Replaces the guarded processes. */
    public void guard(final List<ProcessHandle> processes) throws IOException {
        final String line = processes.stream()
                .map(handle -> Long.toString(handle.pid()))
                .collect(Collectors.joining(" ", "", "\n"));
        process.getOutputStream().write(line.getBytes(StandardCharsets.US_ASCII));
        process.getOutputStream().flush();
    }

    /** Terminates the watchdog without affecting the guarded processes. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
