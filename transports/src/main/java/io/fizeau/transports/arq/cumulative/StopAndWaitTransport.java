package io.fizeau.transports.arq.cumulative;

import io.fizeau.core.settings.Settings;
import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.datagram.node.DatagramTransport;
import io.fizeau.transports.datagram.session.MechanismKind;
import io.fizeau.transports.datagram.session.MechanismKind.MechanismContext;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;

/** {@code arq-stop-and-wait}: one datagram on the way. */
public final class StopAndWaitTransport extends DatagramTransport {
    /** For the service loader. */
    public StopAndWaitTransport() {
        super(
                "arq-stop-and-wait",
                "UDP with one datagram on the way, acknowledged, or sent again after a time-out",
                CumulativeOptions.all());
    }

    @Override
    protected MechanismKind kind(final Settings settings) {
        return new StopAndWait(CumulativeOptions.of(settings));
    }

    @Override
    public boolean isWindowed() {
        return false;
    }

    /**
     * Stop-and-wait: one piece on the way, and the next one when it is acknowledged (Bertsekas and Gallager, <em>Data Networks</em>,
     * section 2.4.1). It is {@link GoBackN} with a window of one, with the same datagrams; numbers of 32 bits stand in for the alternating
     * bit, since this network may keep a datagram back for longer than a round trip.
     *
     * <p>With a the propagation delay and one the sending time of a piece, and P the probability that the piece or its acknowledgement is
     * lost, it makes use of {@code (1 - P) / (1 + 2 a)} of the link, when the time-out is as long as the round trip. A loss costs the
     * time-out, which is of RFC 6298, and one way. Immutable, thread-safe.
     *
     * @param options what can be chosen.
     */
    public record StopAndWait(CumulativeOptions options) implements MechanismKind {
        /**
         * With the default options.
         *
         * @return the kind.
         */
        public static StopAndWait withDefaults() {
            return new StopAndWait(CumulativeOptions.defaults());
        }

        @Override
        public byte protocol() {
            return 2;
        }

        @Override
        public int overheadBytes() {
            return CumulativeMachine.OVERHEAD_BYTES;
        }

        @Override
        public ReliabilityProtocol create(final MechanismContext context) {
            return CumulativeMachine.create(context, 1, options);
        }
    }
}
