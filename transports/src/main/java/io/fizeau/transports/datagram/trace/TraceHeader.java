package io.fizeau.transports.datagram.trace;

/**
 * Identifies the connection and side of a trace.
 *
 * @param connectionId the connection ID, equal on both sides.
 * @param role the side.
 * @param pid the process ID.
 * @param transportName the transport's name, without options.
 * @param nodeName the node's name.
 * @param clockId the clock ID; traces with the same non-empty ID have comparable timestamps. It is the kernel's boot ID,
 *     because all processes share the origin of {@link System#nanoTime()} within a boot. Empty if unavailable.
 */
public record TraceHeader(
        long connectionId, TraceRole role, long pid, String transportName, String nodeName, String clockId) {}
