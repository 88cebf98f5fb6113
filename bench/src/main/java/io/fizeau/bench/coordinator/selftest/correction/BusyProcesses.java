package io.fizeau.bench.coordinator.selftest.correction;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Processes that compete for the default CPUs of the client and the server. Not thread-safe. */
final class BusyProcesses {
    /**
     * A script that spins until its parent has exited or it has used 60 s of CPU time. The inner counting loop keeps
     * the process mostly in user mode.
     */
    private static final String SCRIPT =
            "ulimit -t 60; while kill -0 \"$0\"; do i=0; while [ $i -lt 1000 ]; do i=$((i + 1)); done; done";

    private final List<Process> processes = new ArrayList<>();

    /** Starts processes. The calling thread must not be pinned. */
    void start(final int count) {
        final CpuSet allowed = CpuAffinity.allowed();
        final CpuPlacement placement = CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, allowed);
        final ProcessBuilder builder = new ProcessBuilder(
                        "sh",
                        "-c",
                        SCRIPT,
                        Long.toString(ProcessHandle.current().pid()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try {
            for (int i = 0; i < count; i++) {
                // A child inherits the CPU affinity. An unpinned child would migrate to an idle CPU on a large host.
                CpuAffinity.set(CpuSet.of(i % 2 == 0 ? placement.client() : placement.server(), allowed));
                processes.add(builder.start());
            }
        } catch (final IOException e) {
            stop();
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "cannot start a busy process: " + e.getMessage(), e);
        } finally {
            CpuAffinity.set(allowed);
        }
    }

    /**
     * Kills the processes and waits for them to exit. Throws if a process exited early, because the case then ran with
     * too little CPU contention.
     */
    void stop() {
        final boolean wereAlive = processes.stream().allMatch(Process::isAlive);
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
        processes.clear();
        if (!wereAlive) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "a busy process exited before the end of its iteration");
        }
    }
}
