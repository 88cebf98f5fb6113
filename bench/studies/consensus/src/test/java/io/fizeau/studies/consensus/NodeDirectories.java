package io.fizeau.studies.consensus;

import io.fizeau.bench.ProcessTable;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the directory of a cluster node. {@link ProcessHandle} omits a command line with the long class path of the tests. */
public final class NodeDirectories {
    private NodeDirectories() {}

    /** Returns the directory, or empty if the process is no cluster node or has exited. */
    public static Optional<Path> of(long pid) {
        return Stream.of(ProcessTable.commandLine(pid).split(" "))
                .filter(argument -> argument.contains("fizeau-node-"))
                .map(Path::of)
                .findFirst();
    }
}
