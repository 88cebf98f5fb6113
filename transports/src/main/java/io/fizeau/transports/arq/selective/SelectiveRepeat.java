package io.fizeau.transports.arq.selective;

import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;

/**
 * Selective-repeat ARQ. Only lost segments are retransmitted, as soon as ACKs of later packets reveal the loss.
 *
 * <p>Each data datagram has a packet number, which is new for every transmission (RFC 9000 section 12.3), and a segment
 * sequence number, which stays the same. Every ACK therefore gives an unambiguous RTT sample. The receiver acknowledges ranges
 * of packet numbers and reports its ACK delay. Loss detection follows RFC 9002 sections 5, 6.1 and 6.2: a packet
 * threshold of 3, a time threshold of 9/8 RTT, and a probe timeout (PTO) with exponential backoff. Both thresholds
 * adapt to observed reordering (RFC 9002 section 6.1.1, RFC 8985 section 6.2).
 * <table>
 * <caption>DATA, type 16, after the common header</caption>
 * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
 * <tr><td>16</td><td>4</td><td>packet number</td></tr>
 * <tr><td>20</td><td>4</td><td>segment sequence number</td></tr>
 * <tr><td>24</td><td>4</td><td>credit: the first segment beyond the receive window</td></tr>
 * <tr><td>28</td><td>4</td><td>if the ACK flag (0x01) is set: largest packet number received</td></tr>
 * <tr><td>32</td><td>4</td><td>if the ACK flag (0x01) is set: number of contiguous packets received before it</td></tr>
 * <tr><td>36</td><td>4</td><td>if the ACK flag (0x01) is set: ACK delay in ns</td></tr>
 * <tr><td>40</td><td></td><td>payload</td></tr>
 * </table>
 * <table>
 * <caption>ACK, type 17. PROBE, type 18, is the first 12 bytes of the DATA body</caption>
 * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
 * <tr><td>16</td><td>4</td><td>credit</td></tr>
 * <tr><td>20</td><td>4</td><td>ACK delay of the largest packet number in ns</td></tr>
 * <tr><td>24</td><td>8 per range, 0 to 32 ranges</td><td>lowest and highest packet number, descending</td></tr>
 * </table>
 *
 * <p>Immutable and thread-safe.
 *
 * @param options the protocol options.
 */
public record SelectiveRepeat(SelectiveOptions options) implements ReliabilityProtocolFactory {
    /** Returns the protocol with the default options. */
    public static SelectiveRepeat withDefaults() {
        return new SelectiveRepeat(SelectiveOptions.DEFAULT);
    }

    @Override
    public byte protocolId() {
        return 4;
    }

    @Override
    public int overheadBytes() {
        return SelectiveCodec.DATA_HEADER_BYTES;
    }

    @Override
    public ReliabilityProtocol create(final ProtocolEnvironment environment) {
        return SelectiveProtocol.create(environment, options);
    }
}
