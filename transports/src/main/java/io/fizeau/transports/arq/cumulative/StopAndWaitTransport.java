package io.fizeau.transports.arq.cumulative;

import io.fizeau.core.settings.Settings;
import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.datagram.node.DatagramTransport;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;

/** {@code arq-stop-and-wait}: one datagram in flight. */
public final class StopAndWaitTransport extends DatagramTransport {
    /** Creates the transport. Called by the service loader. */
    public StopAndWaitTransport() {
        super(
                "arq-stop-and-wait",
                "UDP with stop-and-wait: one datagram in flight, retransmitted on timeout",
                CumulativeOptions.all());
    }

    @Override
    protected ReliabilityProtocolFactory protocolFactory(final Settings settings) {
        return new StopAndWait(CumulativeOptions.of(settings));
    }

    @Override
    public boolean isWindowed() {
        return false;
    }

    /**
     * Stop-and-wait ARQ (Bertsekas and Gallager, <em>Data Networks</em>, section 2.4.1): {@link GoBackN} with a window
     * of one segment and the same wire format. It uses 32-bit sequence numbers instead of an alternating bit, because
     * the network may delay a datagram for longer than one RTT.
     *
     * <p>If the RTO equals the RTT, link utilization is {@code (1 - P) / (1 + 2 a)}, where a is the propagation delay
     * divided by the transmission time of a segment and P is the probability that the segment or its ACK is lost. A
     * lost segment arrives after one RTO (RFC 6298) plus the one-way delay. Immutable and thread-safe.
     *
     * @param options the protocol options.
     */
    public record StopAndWait(CumulativeOptions options) implements ReliabilityProtocolFactory {
        /** Returns the protocol with the default options. */
        public static StopAndWait withDefaults() {
            return new StopAndWait(CumulativeOptions.defaults());
        }

        @Override
        public byte protocolId() {
            return 2;
        }

        @Override
        public int overheadBytes() {
            return CumulativeCodec.OVERHEAD_BYTES;
        }

        @Override
        public ReliabilityProtocol create(final ProtocolEnvironment environment) {
            return CumulativeProtocol.create(environment, 1, options);
        }
    }
}
