package io.fizeau.transports.arq.nak;

import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;

/**
 * Forward error correction (FEC) with NAK fallback. Each block of k segments is followed by m repair datagrams, and any
 * k of the k + m recover the block ({@link BlockCode}). Up to m losses per block are thus recovered without a round
 * trip. Further losses are NAKed as in {@link NakTransport.NakBased}, whose wire format this protocol
 * extends. NORM (RFC 5740) combines the two in the same way.
 *
 * <p>The flags of DATA, type 16, carry the segment's index in its block, 0 to 31, in addition to the retransmission
 * count.
 * <table>
 * <caption>REPAIR, type 20. Flags: the repair row, 0 to 7</caption>
 * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
 * <tr><td>16</td><td>4</td><td>sequence number of the block's first segment (low 32 bits)</td></tr>
 * <tr><td>20</td><td>1</td><td>segments in the block, 1 to 32</td></tr>
 * <tr><td>21</td><td>1</td><td>repair datagrams of the block, 1 to 8, sent in row order</td></tr>
 * <tr><td>22</td><td>2</td><td>parity length: the longest payload of the block plus 2</td></tr>
 * <tr><td>24</td><td></td><td>parity over the segments, each as 2-byte length, payload and zero padding</td></tr>
 * </table>
 *
 * <p>A block closes when it is full, or {@link FecOptions#blockDelayNs()} after its first segment. A gap is NAKed as
 * soon as a later datagram shows that FEC cannot recover it: a segment or repair of a later block, the last repair of
 * its own block, or a heartbeat. Otherwise it is NAKed after the NAK delay. The receiver buffers one window of segments
 * and a bounded number of repair datagrams, and falls back to NAKs for what it has evicted.
 *
 * <p>A recovered segment is late by at most n = k + m send intervals, or by the block delay. With independent losses,
 * the residual loss rate is {@code sum over i > m of C(n, i) p^i (1 - p)^(n - i) i / n}. Immutable and thread-safe.
 *
 * @param options the protocol options.
 */
public record ForwardErrorCorrection(FecOptions options) implements ReliabilityProtocolFactory {
    private static final int OVERHEAD_BYTES = FecCodec.REPAIR_HEADER_BYTES + BlockCode.LENGTH_BYTES;

    /** Returns the protocol with the default options. */
    public static ForwardErrorCorrection withDefaults() {
        return new ForwardErrorCorrection(FecOptions.defaults());
    }

    @Override
    public byte protocolId() {
        return 6;
    }

    /** Returns the overhead of a repair datagram, which exceeds the overhead of a data datagram by four bytes. */
    @Override
    public int overheadBytes() {
        return OVERHEAD_BYTES;
    }

    /**
     * Returns 3: one window each for the receive queue, the decoder's segment cache and the buffered repair datagrams.
     */
    @Override
    public int receiveBufferWindows() {
        return 3;
    }

    @Override
    public ReliabilityProtocol create(final ProtocolEnvironment environment) {
        final int payloadBytes = environment.settings().maxDatagramBytes() - OVERHEAD_BYTES;
        final FecEncoder encoder = new FecEncoder(environment, payloadBytes, options);
        final NakSender sender = new NakSender(environment, payloadBytes, options.nakOptions(), encoder);
        final NakReceiver receiver = new NakReceiver(environment, payloadBytes, options.nakOptions());
        final FecDecoder decoder = new FecDecoder(environment, payloadBytes, options, receiver);
        return new NakProtocol(environment, payloadBytes, sender, receiver, decoder);
    }
}
