package io.fizeau.bench.fork.counters;

import io.fizeau.core.transport.WireProtocol;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * The client and server whose counters are collected.
 *
 * @param protocol the transport's wire protocol.
 * @param listenAddress the server's listen address, {@code host:port}.
 * @param connectAddress the address that the client connected to; equal to the listen address without a link.
 * @param clientPid the client's PID.
 * @param serverPid the server's PID, or empty for an external server.
 * @param hasLink whether both run alone in a link's network namespace.
 * @param serverDatagramCounters fetches the server's datagram counters; they are empty unless the server runs in its own
 *     process.
 */
public record CounterEndpoints(
        WireProtocol protocol,
        String listenAddress,
        String connectAddress,
        long clientPid,
        OptionalLong serverPid,
        boolean hasLink,
        Supplier<Map<String, Long>> serverDatagramCounters) {}
