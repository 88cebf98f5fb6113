package io.fizeau.transports.arq.selective;

import io.fizeau.transports.datagram.session.DatagramHeaderCodec;

/** The datagram types of selective repeat, and their field offsets relative to the end of the common header. */
final class SelectiveCodec {
    static final byte DATA = DatagramHeaderCodec.MIN_PROTOCOL_TYPE;
    static final byte ACK = DATA + 1;
    static final byte PROBE = DATA + 2;
    static final int ACK_FLAG = 1;

    static final int PACKET_NUMBER_OFFSET = 0;
    static final int SEQUENCE_OFFSET = 4;
    static final int CREDIT_OFFSET = 8;
    static final int LARGEST_ACKED_OFFSET = 12;
    static final int ACK_RANGE_OFFSET = 16;
    static final int DATA_ACK_DELAY_OFFSET = 20;
    static final int DATA_BYTES = 24;
    static final int DATA_HEADER_BYTES = DatagramHeaderCodec.HEADER_BYTES + DATA_BYTES;

    static final int PROBE_BYTES = 12;

    static final int ACK_CREDIT_OFFSET = 0;
    static final int ACK_DELAY_OFFSET = 4;
    static final int RANGES_OFFSET = 8;
    static final int RANGE_BYTES = 8;
    static final int MAX_RANGES = 32;

    private SelectiveCodec() {}
}
