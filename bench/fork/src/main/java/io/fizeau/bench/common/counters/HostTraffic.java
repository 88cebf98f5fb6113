package io.fizeau.bench.common.counters;

/**
 * The network counters of the server's host. Those of its network namespace cover the slices of an interval, and include
 * other traffic. Immutable.
 *
 * @param tcp the increase of {@link NamespaceCounters#tcp()}.
 * @param udp the increase of {@link NamespaceCounters#udp()}.
 * @param sent the increase of {@link NamespaceCounters#sentFrom} for the server's address.
 * @param driver the cumulative counters of the server's Aeron media drivers.
 * @param sockets the connections that the server has accepted.
 */
public record HostTraffic(CounterSet tcp, CounterSet udp, CounterSet sent, CounterSet driver, SocketTable sockets) {
    /** Returns the counters of a host that reports none. */
    public static HostTraffic unavailable(final String reason) {
        final CounterSet none = CounterSet.unavailable(reason);
        return new HostTraffic(none, none, none, none, SocketTable.parse(none.reason()));
    }
}
