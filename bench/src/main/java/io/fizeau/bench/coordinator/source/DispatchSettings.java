package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.coordinator.runfolder.PartFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a process that measures for a multi-host run, a Slurm job or a CI matrix. Immutable.
 *
 * @param controlSocket the socket through which the coordinator starts servers.
 * @param storedExperiment the experiment as the coordinator resolved it. The run folder stores it instead of this process's own.
 * @param bundledPlugins the class paths of the experiment's plug-ins that ship with Fizeau.
 * @param expectsHeartbeat whether this process ends when the heartbeat on its standard input does.
 * @param isPathProbed whether the experiment's path comes from the coordinator's probe, and not from the user.
 * @param part the fraction of a jar's benchmarks that this process measures; empty for all.
 */
public record DispatchSettings(
        Optional<Path> controlSocket,
        Optional<Path> storedExperiment,
        List<String> bundledPlugins,
        boolean expectsHeartbeat,
        boolean isPathProbed,
        Optional<PartFolder> part) {
    /** The settings of a process that the user started. */
    public static final DispatchSettings NONE =
            new DispatchSettings(Optional.empty(), Optional.empty(), List.of(), false, false, Optional.empty());
}
