package io.fizeau.bench.server;

import io.fizeau.bench.common.counters.HostTraffic;
import java.util.OptionalLong;

/**
 * The other host on which a server runs. It reports what the client reads itself if both are on one host. Unless stated
 * otherwise, a method blocks for one round trip of the control channel. Thread-safe.
 */
public interface ServerHost {
    /** Discards the slices that the host has counted so far. Does not wait for the host. */
    void clearSlices();

    /** Starts a slice, or ends it without waiting for the host. */
    void setRunning(boolean shouldRun);

    /** Returns the host's network counters, which are unavailable if it does not respond. */
    HostTraffic traffic(boolean shouldListSockets);

    /** Returns the server's {@link System#nanoTime()}, or empty if it does not respond. */
    OptionalLong nanoTime();

    /** Returns whether the server has started processes that still run; true if it does not respond. */
    boolean hasChildProcesses();
}
