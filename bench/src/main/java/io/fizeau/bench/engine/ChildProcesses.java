package io.fizeau.bench.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** The descendants of this process: JMH forks, their servers, and other builds. Stateless. */
public final class ChildProcesses {
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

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
        final CompletableFuture<?>[] exits =
                processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(exits).get(GRACE_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (final TimeoutException | ExecutionException e) {
            return false;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
