package io.fizeau.bench.coordinator.probe;

/**
 * A request of {@link PathProbe} to a {@link ProbeAgent}. A request is a line with an ID, the command and its arguments. Its response
 * has {@link ProbeAgent#RESPONSE_PREFIX}, that ID, and whole numbers. Times are in nanoseconds.
 */
enum ProbeCommand {
    /** Does nothing. Its response shows that the agent has the lock. */
    START,
    /** Binds a UDP socket. Takes an address, a port range and the token of the probe's datagrams; returns the port. */
    OPEN_UDP,
    /** Listens for TCP connections. Takes an address and a port range; returns the port. */
    LISTEN_TCP,
    /** Takes a host and a port; returns the RTT over TCP, or 0 if there was no response. */
    PING_TCP,
    /** Does the same from a new UDP socket with an ephemeral port, as a transport's sender has. Also takes the token. */
    PING_UDP,
    /** Returns the number of the peer's datagrams that the bound socket has received. */
    COUNT_UDP,
    /** Sends a {@link UdpFlow} from the bound socket. Takes a host, a port and the RTT; returns the fields of a {@link FlowResult}. */
    SEND_UDP,
    /** Does the same towards the source of the last datagram, which a firewall or a NAT then expects. Takes the RTT. */
    RETURN_UDP,
    /** Adds bulk TCP flows. Takes a host, a port, their direction and their number. */
    ADD_TCP_FLOWS,
    /** Takes the host's address. Returns the time, the bytes read from all flows, the busy time of their thread, and the bytes
     * that the network device has received, or 0. */
    SAMPLE_TCP,
    /** Resets all TCP connections. */
    CLOSE_TCP_FLOWS
}
