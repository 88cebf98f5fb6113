package io.fizeau.transports.datagram.session;

/** Describes a reliability protocol and creates its per-connection state machines. Immutable and thread-safe. */
public interface ReliabilityProtocolFactory {
    /** Returns the protocol ID in the datagram header: 1 to 127, unique per protocol. */
    byte protocolId();

    /** Returns the number of bytes per data datagram that are not payload, including the header. */
    int overheadBytes();

    /** Returns whether a message may be split into segments across datagrams. The default is true. */
    default boolean supportsFragmentation() {
        return true;
    }

    /**
     * Returns how many windows of datagrams the receiver buffers, for memory budgeting. The default is 1 if the
     * protocol reassembles messages and 0 otherwise.
     */
    default int receiveBufferWindows() {
        return supportsFragmentation() ? 1 : 0;
    }

    /** Creates the state machine for one side of a connection. */
    ReliabilityProtocol create(ProtocolEnvironment environment);
}
