package io.fizeau.transports.arq.nak;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.transports.datagram.node.DatagramTransport;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import java.time.Duration;

/** {@code arq-nak}: the receiver requests missing segments with negative acknowledgements. */
public final class NakTransport extends DatagramTransport {
    private static final Option<Duration> NAK_DELAY = NakOptions.nakDelayOption(0);

    /** Creates the transport. Called by the service loader. */
    public NakTransport() {
        super(
                "arq-nak",
                "UDP with negative acknowledgements (NAKs), and heartbeats to detect tail loss",
                NAK_DELAY,
                NakOptions.RETRY_MAX,
                NakOptions.HEARTBEAT_MAX);
    }

    @Override
    protected ReliabilityProtocolFactory protocolFactory(final Settings settings) {
        return new NakBased(NakOptions.of(settings, NAK_DELAY));
    }

    /**
     * NAK-based ARQ. The receiver detects gaps in the sequence numbers and requests the missing segments with negative
     * acknowledgements (NAKs). Received segments are acknowledged only by a periodic status, which lets the sender free
     * its buffers. NORM (RFC 5740) recovers loss this way for multicast. In the terms of Bertsekas and Gallager,
     * <em>Data Networks</em>, section 2.4.3, it is selective repeat with explicit repeat requests.
     * <table>
     * <caption>DATA, type 16. Flags: retransmission count (high 3 bits, wraps from 7 to 1), FEC (low 5 bits)</caption>
     * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
     * <tr><td>16</td><td>4</td><td>sequence number (low 32 bits, like all sequence numbers)</td></tr>
     * <tr><td>20</td><td>2</td><td>payload length, at least 1</td></tr>
     * <tr><td>22</td><td></td><td>payload</td></tr>
     * </table>
     * <table>
     * <caption>STATUS, type 17. Flags: 1 if it responds to a heartbeat</caption>
     * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
     * <tr><td>16</td><td>4</td><td>cumulative ACK: the next expected segment</td></tr>
     * <tr><td>20</td><td>4</td><td>credit: the first segment beyond the receive window</td></tr>
     * <tr><td>24</td><td>2</td><td>count of spurious retransmissions, modulo 65536</td></tr>
     * <tr><td>26</td><td>4</td><td>echo of the heartbeat count</td></tr>
     * </table>
     * <table>
     * <caption>NAK, type 18. Flags: the number of ranges, 1 to 16</caption>
     * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
     * <tr><td>16</td><td>10</td><td>cumulative ACK, credit and spurious count, as in STATUS</td></tr>
     * <tr><td>26</td><td>4</td><td>start of a missing range</td></tr>
     * <tr><td>30</td><td>4</td><td>end of the range, exclusive</td></tr>
     * <tr><td>34</td><td></td><td>further ranges, ascending and disjoint</td></tr>
     * </table>
     * <table>
     * <caption>HEARTBEAT, type 19</caption>
     * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
     * <tr><td>16</td><td>4</td><td>the first segment not yet sent</td></tr>
     * <tr><td>20</td><td>4</td><td>heartbeat count</td></tr>
     * </table>
     *
     * <p>A later segment or a heartbeat reveals a gap. The gap is NAKed after {@link NakOptions#nakDelayNs()}, and
     * again after an RFC 6298 timeout with exponential backoff. The RTT is sampled from NAK to retransmission, only for
     * segments NAKed once (Karn's algorithm). The sender suppresses a retransmission within half an RTT of the previous
     * one, because such a NAK is a duplicate or was sent while the segment was in flight.
     *
     * <p>The receiver sends a status after each quarter of the window, on a heartbeat and as a window update. To detect
     * tail loss, an idle sender with unacknowledged segments sends heartbeats, first after 9/8 RTT and then with
     * exponential backoff. Statuses and retransmissions do not postpone a heartbeat. There is no congestion control.
     *
     * <p>A mid-flow loss is recovered in {@code 1.5 RTT + send interval + NAK delay}, a tail loss in {@code 1.5 RTT}
     * after the heartbeat. Immutable and thread-safe.
     *
     * @param options the protocol options.
     */
    public record NakBased(NakOptions options) implements ReliabilityProtocolFactory {
        /** Returns the protocol with the default options. */
        public static NakBased withDefaults() {
            return new NakBased(NakOptions.defaults());
        }

        @Override
        public byte protocolId() {
            return 5;
        }

        @Override
        public int overheadBytes() {
            return NakCodec.OVERHEAD_BYTES;
        }

        @Override
        public ReliabilityProtocol create(final ProtocolEnvironment environment) {
            final int payloadBytes = environment.settings().maxDatagramBytes() - NakCodec.OVERHEAD_BYTES;
            final NakSender sender = new NakSender(environment, payloadBytes, options, FecSendHook.NONE);
            final NakReceiver receiver = new NakReceiver(environment, payloadBytes, options);
            return new NakProtocol(environment, payloadBytes, sender, receiver, FecReceiveHook.NONE);
        }
    }
}
