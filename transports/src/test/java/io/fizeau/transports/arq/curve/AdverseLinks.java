package io.fizeau.transports.arq.curve;

import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.arq.cumulative.StopAndWaitTransport.StopAndWait;
import io.fizeau.transports.arq.nak.ForwardErrorCorrection;
import io.fizeau.transports.arq.nak.NakTransport.NakBased;
import io.fizeau.transports.arq.selective.SelectiveRepeat;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.link.impair.Impairment;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Two links on which some protocols perform badly: one loses ACKs, the other has a shallow queue. All options are
 * defaults.
 */
final class AdverseLinks {
    private static final int DATAGRAM_BYTES = 1_472;
    private static final int WINDOW = 128;
    private static final long INITIAL_SEQUENCE = 1L << 32;
    private static final double LINK_BITS_PER_SECOND = 10e6;
    private static final int MESSAGES = 5_000;
    private static final int SECONDS = 20;

    private static final List<NamedProtocol> PROTOCOLS = List.of(
            new NamedProtocol("stop-and-wait", StopAndWait.withDefaults()),
            new NamedProtocol("go-back-n", GoBackN.withDefaults()),
            new NamedProtocol("selective", SelectiveRepeat.withDefaults()),
            new NamedProtocol("nak", NakBased.withDefaults()),
            new NamedProtocol("fec", ForwardErrorCorrection.withDefaults()));

    private record NamedProtocol(String name, ReliabilityProtocolFactory kind) {}

    private AdverseLinks() {}

    private static SimulatedFlow connect(final SimulatedNetwork network, final ReliabilityProtocolFactory kind) {
        return network.connect(
                kind,
                new ProtocolSettings(
                        DATAGRAM_BYTES, DATAGRAM_BYTES, WINDOW, false, false, INITIAL_SEQUENCE, INITIAL_SEQUENCE, (long)
                                RecoveryCurves.RTT_NS));
    }

    /** Returns spurious retransmissions as a percentage of segments when only the reverse path loses datagrams. */
    static String lostAcknowledgements() {
        final StringBuilder text = new StringBuilder("ACK loss");
        PROTOCOLS.forEach(each -> text.append(',').append(each.name()));
        for (final int percent : new int[] {1, 10, 20, 50}) {
            text.append(String.format(Locale.ROOT, "\n%d %%", percent));
            for (final NamedProtocol each : PROTOCOLS) {
                final SimulatedNetwork network =
                        new SimulatedNetwork(Impairment.parse("delay=10ms:seed=7:down.loss=" + percent + "%"), 0);
                final SimulatedFlow flow = connect(network, each.kind());
                flow.send(MESSAGES, RecoveryCurves.SEND_INTERVAL_NS);
                network.runUntil(() -> flow.delivered() == MESSAGES);
                text.append(String.format(Locale.ROOT, ",%.1f %%", 100.0 * flow.counters().spurious / MESSAGES));
            }
        }
        return text.append('\n').toString();
    }

    /**
     * Measures a saturated flow on a 10 Mbit/s link with a 20 ms RTT and a queue of two thirds of the bandwidth-delay
     * product.
     */
    static String shortQueue() {
        final StringBuilder text = new StringBuilder("protocol,goodput / link rate,queue drop rate\n");
        for (final NamedProtocol each : PROTOCOLS) {
            final SimulatedNetwork network =
                    new SimulatedNetwork(Impairment.parse("rate=10mbit:queue=16k:delay=10ms"), 0);
            final SimulatedFlow flow = connect(network, each.kind());
            flow.saturate();
            network.runFor(TimeUnit.SECONDS.toNanos(5));
            final long before = flow.delivered();
            network.runFor(TimeUnit.SECONDS.toNanos(SECONDS));
            final double bits = (flow.delivered() - before) * 8.0 * DATAGRAM_BYTES;
            text.append(String.format(
                    Locale.ROOT,
                    "%s,%.0f %%,%.0f %%\n",
                    each.name(),
                    100 * bits / SECONDS / LINK_BITS_PER_SECOND,
                    100.0 * network.counts().lostByQueue() / network.counts().seen()));
        }
        return text.toString();
    }
}
