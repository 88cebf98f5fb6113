package io.fizeau.transports.arq.cumulative;

import io.fizeau.core.settings.Settings;
import io.fizeau.transports.datagram.node.DatagramTransport;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;

/** {@code arq-go-back-n}: sliding window that retransmits everything from the first lost segment. */
public final class GoBackNTransport extends DatagramTransport {
    /** Creates the transport. Called by the service loader. */
    public GoBackNTransport() {
        super(
                "arq-go-back-n",
                "UDP with go-back-N: sliding window, cumulative ACKs, the whole window is retransmitted on timeout",
                CumulativeOptions.all());
    }

    @Override
    protected ReliabilityProtocolFactory protocolFactory(final Settings settings) {
        return new GoBackN(CumulativeOptions.of(settings));
    }

    /**
     * Go-back-N ARQ (Bertsekas and Gallager, <em>Data Networks</em>, section 2.4.2). The sender keeps a window of
     * segments in flight. The receiver accepts only the next expected segment and discards all others. When the oldest
     * segment times out, the sender retransmits it and all later ones. The receiver needs no reorder buffer, at the
     * cost of bandwidth.
     * <table>
     * <caption>DATA, type 16: a segment with a piggybacked ACK</caption>
     * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
     * <tr><td>16</td><td>4</td><td>cumulative ACK: the next expected segment (low 32 bits, like all sequence numbers)</td></tr>
     * <tr><td>20</td><td>4</td><td>credit: the first segment beyond the receive window</td></tr>
     * <tr><td>24</td><td>2</td><td>count of spurious retransmissions, modulo 65536</td></tr>
     * <tr><td>26</td><td>4</td><td>if the ECHO flag (0x01) is set: echo of the latest transmission ID received</td></tr>
     * <tr><td>30</td><td>2</td><td>payload length, at least 1</td></tr>
     * <tr><td>32</td><td>4</td><td>sequence number</td></tr>
     * <tr><td>36</td><td>4</td><td>transmission ID, incremented for each transmission</td></tr>
     * <tr><td>40</td><td></td><td>payload</td></tr>
     * </table>
     * <table>
     * <caption>ACK, type 17, and PROBE, type 18, which also elicits an ACK</caption>
     * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
     * <tr><td>16</td><td>4</td><td>cumulative ACK</td></tr>
     * <tr><td>20</td><td>4</td><td>credit</td></tr>
     * <tr><td>24</td><td>2</td><td>count of spurious retransmissions, modulo 65536</td></tr>
     * <tr><td>26</td><td>4</td><td>if the ECHO flag (0x01) is set: echo of the latest transmission ID received</td></tr>
     * </table>
     *
     * <p>Every segment, in order or not, is acknowledged immediately: piggybacked if data is sent before the receiver
     * goes idle, otherwise in a standalone ACK. Segments that arrive together share one ACK.
     *
     * <p>The retransmission timer runs from the last transmission of the oldest unacknowledged segment. The RTO follows
     * RFC 6298, within the limits of {@link CumulativeOptions} and with a granularity of 1 ms, so a larger sudden RTT
     * increase is mistaken for loss. An ACK echoes the transmission ID, so the RTT sample of a retransmitted segment is
     * unambiguous, but it is used only if it shows that the RTO is too short. The RTO doubles on each expiry and stays
     * backed off until there is a valid RTT sample (Karn's algorithm). Retransmissions are paced over one RTT. While
     * the receive window is closed, the same timer sends zero-window probes. There is no congestion control.
     *
     * <p>With segment loss rate p and m segments retransmitted per loss, link utilization is
     * {@code (1 - p) / (1 - p + m p)}. The textbook has m = 1 + 2a, where a is the propagation delay divided by the
     * transmission time of a segment; a timer that fires during a transmission gives m = 2 + 2a. A single lost message
     * arrives after one RTO plus the one-way delay. Immutable and thread-safe.
     *
     * @param options the protocol options.
     */
    public record GoBackN(CumulativeOptions options) implements ReliabilityProtocolFactory {
        /** Returns the protocol with the default options. */
        public static GoBackN withDefaults() {
            return new GoBackN(CumulativeOptions.defaults());
        }

        @Override
        public byte protocolId() {
            return 3;
        }

        @Override
        public int overheadBytes() {
            return CumulativeCodec.OVERHEAD_BYTES;
        }

        @Override
        public ReliabilityProtocol create(final ProtocolEnvironment environment) {
            return CumulativeProtocol.create(environment, environment.settings().windowDatagrams(), options);
        }
    }
}
