package io.fizeau.bench.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The descendants of this process: JMH forks, their servers, and other builds. Stateless. */
public final class ChildProcesses {
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private ChildProcesses() {}

    /**
     * Terminates all descendants and waits for them to exit. Sends SIGTERM first, so that they free ports and
     * shared memory, then SIGKILL.
     */
    static void terminate() {
        // Takes a snapshot first, because an orphaned grandchild is no longer a descendant.
        terminate(ProcessHandle.current().descendants().toList());
    }

    /**
     * Terminates a process and its descendants with SIGTERM, then SIGKILL. Waits for at most a few seconds.
     *
     * @param process the process, which may have exited already.
     */
    public static void terminate(final Process process) {
        terminate(Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList());
    }

    static void terminate(final List<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroy);
        // A stopped process handles SIGTERM only when it continues.
        processes.stream().filter(ProcessHandle::isAlive).forEach(JobControl::resume);
        if (!awaitExit(processes)) {
            processes.forEach(ProcessHandle::destroyForcibly);
            awaitExit(processes);
        }
    }

    private static boolean awaitExit(final List<ProcessHandle> processes) {
        final long startNs = System.nanoTime();
        while (!processes.stream().allMatch(ChildProcesses::hasExited)) {
            if (System.nanoTime() - startNs > GRACE_PERIOD.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return true;
    }

    /** A zombie is alive for the JDK. An orphan remains one if this JVM is the first process of a PID namespace. */
    static boolean hasExited(final ProcessHandle process) {
        try {
            return !process.isAlive()
                    || Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"))
                            .containsAll(List.of("State:\tZ (zombie)", "Threads:\t1"));
        } catch (final IOException noProcFile) {
            return false;
        }
    }
}
