package io.fizeau.transports.datagram.session;

/** The type of a datagram trace event. */
public enum DatagramTraceEvent {
    /**
     * A message was accepted for sending. {@code number} is its zero-based index, {@code sequence} is the sequence
     * number of its first data datagram, and {@code length} is the length of its last data datagram.
     */
    ACCEPTED,
    /** A data datagram was first transmitted. {@code number} is the packet number, if the protocol has one. */
    SENT,
    /** A data datagram was retransmitted. */
    RETRANSMITTED,
    /** A data datagram was acknowledged. */
    ACKNOWLEDGED,
    /** The sender declared a data datagram lost. {@code number} is the lost packet number. */
    LOST,
    /** A sender timer expired. {@code length} is the number of consecutive timeouts. */
    TIMEOUT,
    /** The receiver accepted a data datagram. */
    RECEIVED,
    /** The receiver received a duplicate data datagram. */
    DUPLICATE,
    /** The receiver sent a NAK for {@code length} data datagrams starting at {@code sequence}. */
    NAK_SENT,
    /** FEC recovered a data datagram. */
    RECOVERED,
    /** A message was delivered. {@code number} is its zero-based index. */
    DELIVERED,
    /** The receiver discarded an out-of-order data datagram. */
    DISCARDED
}
