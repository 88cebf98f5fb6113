package io.fizeau.bench.coordinator.hosts;

import java.nio.file.Path;

/** The files of a run on the client's host. They are deleted when the run ends. */
public interface ClientFiles {
    /**
     * Returns the absolute path of a local file on the client's host.
     *
     * @throws IllegalArgumentException if it is not one of {@link HostsRequest#files()}.
     */
    Path path(Path localFile);

    /**
     * Writes a UTF-8 text file on the client's host, and returns its absolute path there.
     *
     * @param name the file name, without a directory.
     * @throws io.fizeau.core.error.TransportException if the file cannot be written.
     */
    Path write(String name, String text);
}
