package io.fizeau.studies.balancing;

import io.fizeau.core.address.Address;
import io.fizeau.results.run.Note;
import java.util.Map;

/** A pool of simulated servers, on a thread of this process or on other hosts. */
interface ServerPool extends AutoCloseable {
    /** Returns the address of a server. */
    Address address(int server);

    /** Returns the p99 delay between a response's completion time and its send, since the previous call. */
    double scheduleLagNs();

    /**
     * Returns the metadata of the servers' JVM and transport. With several hosts, returns the metadata of the first
     * host.
     */
    Map<Note, String> notes();

    /** Kills a server and discards its requests. It still accepts new connections. */
    void kill(int server);

    @Override
    void close();
}
