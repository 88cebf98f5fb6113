package io.fizeau.studies.consensus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the directory of a cluster node. {@link ProcessHandle} omits a command line with the long class path of the tests. */
public final class NodeDirectories {
    private NodeDirectories() {}

    /** Returns the directory, or empty if the process is no cluster node or has exited. */
    public static Optional<Path> of(long pid) {
        try {
            return Stream.of(Files.readString(Path.of("/proc", Long.toString(pid), "cmdline"))
                            .split("\0"))
                    .filter(argument -> argument.contains("fizeau-node-"))
                    .map(Path::of)
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
