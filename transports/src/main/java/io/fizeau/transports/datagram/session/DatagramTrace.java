package io.fizeau.transports.datagram.session;

/**
 * Records message and datagram events on one side of a connection. Called on the hot path: it must not allocate or
 * block.
 */
@FunctionalInterface
public interface DatagramTrace {
    /** A trace that records nothing. */
    DatagramTrace NONE = (nowNs, event, number, sequence, length) -> {};

    /**
     * Records an event.
     *
     * @param nowNs the timestamp.
     * @param event the event type.
     * @param number an event-specific number, or -1.
     * @param sequence the sequence number of the data datagram, or -1.
     * @param length an event-specific value, or the payload length in bytes.
     */
    void record(long nowNs, DatagramTraceEvent event, long number, long sequence, int length);
}
