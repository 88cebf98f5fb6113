package io.fizeau.transports.link;

/** The names of the counters that {@link Link#fanOut} adds to {@link LinkReport#details()}. */
public final class FanOutCounters {
    /** The bytes of the packets towards one receiver. */
    public static final String FLOW_BYTES = "fanOut.flowBytes";

    /** The TCP or UDP payload that the server sent. A multicast packet counts once. */
    public static final String PAYLOAD_BYTES = "fanOut.payloadBytes";

    /** The dropped packets of at least {@link LinkPacket#MIN_DATA_BYTES} towards receivers. Behind the switch, each copy counts. */
    public static final String LOST_DATA_PACKETS = "fanOut.lostDataPackets";

    /** The packets in which the server repeated data, if its protocol is TCP or Aeron. */
    public static final String RETRANSMISSIONS = "fanOut.retransmissions";

    private FanOutCounters() {}
}
