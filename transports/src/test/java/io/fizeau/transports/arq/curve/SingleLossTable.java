package io.fizeau.transports.arq.curve;

import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.arq.cumulative.StopAndWaitTransport.StopAndWait;
import io.fizeau.transports.arq.nak.NakTransport.NakBased;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.link.model.RecoveryLatency;
import java.util.Locale;

/** Recovery latency of a single lost segment, mid-flow or at the tail, on the link of {@link RecoveryCurves}. */
final class SingleLossTable {
    /** The lost segment: the fifth of its block of eight. */
    private static final int LOST = 2_000 + 4;

    private static final int BLOCK = 8;
    private static final double NS_PER_MS = 1e6;

    private SingleLossTable() {}

    static String csv() {
        final double rtt = RecoveryCurves.RTT_NS;
        final double gap = RecoveryCurves.SEND_INTERVAL_NS;
        final double timer = RecoveryLatency.retransmissionTimeoutNs(rtt, 0, RecoveryCurves.GRANULARITY_NS, 0);
        final double probe = RecoveryLatency.probeTimeoutNs(rtt, 0, RecoveryCurves.GRANULARITY_NS, 250_000);
        final StringBuilder text = new StringBuilder("protocol,loss position,model,model ms,measured ms\n");
        add(
                text,
                "go-back-n",
                "mid-flow",
                "RTO + RTT/2",
                RecoveryLatency.tailNs(rtt, timer),
                midFlowLossNs(goBackN(), 0));
        add(
                text,
                "selective",
                "mid-flow",
                "1.5 RTT + 3g",
                RecoveryLatency.packetThresholdNs(rtt, gap),
                midFlowLossNs(RecoveryCurves.selective(), 0));
        add(text, "nak", "mid-flow", "1.5 RTT + g", RecoveryLatency.nakNs(rtt, gap, 0), midFlowLossNs(nak(), 0));
        add(
                text,
                "fec k=8 m=2",
                "mid-flow",
                "at most RTT/2 + ng",
                RecoveryLatency.fecNs(rtt, gap, BLOCK + 2),
                midFlowLossNs(RecoveryCurves.fec(2), 2));
        add(
                text,
                "stop-and-wait",
                "tail",
                "RTO + RTT/2",
                RecoveryLatency.tailNs(rtt, timer),
                tailLossNs(stopAndWait(), 0));
        add(text, "go-back-n", "tail", "RTO + RTT/2", RecoveryLatency.tailNs(rtt, timer), tailLossNs(goBackN(), 0));
        add(
                text,
                "selective",
                "tail",
                "PTO + RTT/2",
                RecoveryLatency.tailNs(rtt, probe),
                tailLossNs(RecoveryCurves.selective(), 0));
        add(text, "nak", "tail", "9/8 RTT + 1.5 RTT", rtt * (9 / 8.0 + 1.5), tailLossNs(nak(), 0));
        add(text, "fec k=8 m=2", "tail", "block delay + RTT/2", 10e6 + rtt / 2, tailLossNs(RecoveryCurves.fec(2), 2));
        return text.toString();
    }

    private static ReliabilityProtocolFactory goBackN() {
        return GoBackN.withDefaults();
    }

    private static ReliabilityProtocolFactory stopAndWait() {
        return StopAndWait.withDefaults();
    }

    private static ReliabilityProtocolFactory nak() {
        return NakBased.withDefaults();
    }

    private static void add(
            final StringBuilder text,
            final String protocol,
            final String position,
            final String formula,
            final double formulaNs,
            final long measuredNs) {
        text.append(String.format(
                Locale.ROOT,
                "%s,%s,%s,%.3f,%.3f\n",
                protocol,
                position,
                formula,
                formulaNs / NS_PER_MS,
                measuredNs / NS_PER_MS));
    }

    private static long midFlowLossNs(final ReliabilityProtocolFactory kind, final int repairs) {
        return run(kind, repairs, LOST + 200, RecoveryCurves.SEND_INTERVAL_NS);
    }

    private static long tailLossNs(final ReliabilityProtocolFactory kind, final int repairs) {
        // The rate is low enough for stop-and-wait. It does not affect the last segment.
        return run(
                kind,
                repairs,
                LOST + 1,
                kind instanceof StopAndWait ? 2 * (long) RecoveryCurves.RTT_NS : RecoveryCurves.SEND_INTERVAL_NS);
    }

    private static long run(
            final ReliabilityProtocolFactory kind, final int repairs, final int messages, final long gapNs) {
        final SimulatedNetwork network = RecoveryCurves.network(0);
        final SimulatedFlow flow = RecoveryCurves.flow(network, kind);
        final int index = LOST + LOST / BLOCK * repairs;
        flow.filter(sent -> sent != index);
        flow.send(messages, gapNs);
        network.runUntil(() -> flow.delivered() == messages);
        return flow.log().latencyNs(LOST);
    }
}
