package io.fizeau.transports.arq.curve;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.PathCounts;
import java.util.Locale;

/**
 * The textbook link model: 10 ms frames (1250 bytes at 1 Mbit/s), so the 1 ms timer granularity is a tenth of a frame.
 * ACKs have no transmission time, losses are independent and the sender is saturated.
 */
final class TextbookLink {
    static final int SEGMENTS = 10_000;
    private static final int FRAME_BYTES = 1_250;
    private static final long BITS_PER_SECOND = 1_000_000;
    private static final long FRAME_NS = 10_000_000;
    private static final long INITIAL_SEQUENCE = 1L << 32;
    private static final int WARM_UP_SEGMENTS = 500;

    private TextbookLink() {}

    /**
     * The result of a run.
     *
     * @param efficiency the fraction of link time spent on frames that were delivered.
     * @param loss the observed frame loss rate.
     * @param ackLoss the observed ACK loss rate.
     */
    record EfficiencyResult(double efficiency, double loss, double ackLoss) {}

    /**
     * Runs a flow of {@link #SEGMENTS}.
     *
     * @param kind the mechanism.
     * @param window in frames.
     * @param a propagation delay in frames.
     * @param p loss of frames.
     * @param pAck loss of acknowledgements.
     */
    static EfficiencyResult run(
            final ReliabilityProtocolFactory kind,
            final int window,
            final double a,
            final double p,
            final double pAck) {
        return run(kind, window, a, p, pAck, SEGMENTS);
    }

    /** Runs a flow of the given number of segments. */
    static EfficiencyResult run(
            final ReliabilityProtocolFactory kind,
            final int window,
            final double a,
            final double p,
            final double pAck,
            final int segments) {
        final SimulatedNetwork network = network(a, p, pAck);
        final SimulatedFlow flow = connect(network, kind, window, a);
        network.runUntil(() -> flow.delivered() >= WARM_UP_SEGMENTS);
        final long startNs = network.nowNs();
        final long before = flow.delivered();
        network.runUntil(() -> flow.delivered() >= before + segments);
        final double efficiency = (double) (flow.delivered() - before) * FRAME_NS / (network.nowNs() - startNs);
        return new EfficiencyResult(efficiency, loss(network.counts()), loss(network.reverseCounts()));
    }

    /** Returns the delay that one lost frame adds to a flow, in frames. */
    static double framesPerLoss(final ReliabilityProtocolFactory kind, final int window, final double a) {
        final long[] elapsedNs = new long[2];
        for (int losses = 0; losses <= 1; losses++) {
            final SimulatedNetwork network = network(a, 0, 0);
            final SimulatedFlow flow = connect(network, kind, window, a);
            final int lost = losses == 0 ? -1 : 2 * WARM_UP_SEGMENTS;
            flow.filter(index -> index != lost);
            network.runUntil(() -> flow.delivered() >= 4 * WARM_UP_SEGMENTS);
            elapsedNs[losses] = network.nowNs();
        }
        return (double) (elapsedNs[1] - elapsedNs[0]) / FRAME_NS;
    }

    private static SimulatedFlow connect(
            final SimulatedNetwork network, final ReliabilityProtocolFactory kind, final int window, final double a) {
        final long rttNs = Math.round((1 + 2 * a) * FRAME_NS);
        final SimulatedFlow flow = network.connect(
                kind,
                new ProtocolSettings(
                        FRAME_BYTES, FRAME_BYTES, window, false, false, INITIAL_SEQUENCE, INITIAL_SEQUENCE, rttNs));
        flow.saturate();
        return flow;
    }

    private static double loss(final PathCounts counts) {
        return (double) counts.lostByLoss() / counts.seen();
    }

    private static SimulatedNetwork network(final double a, final double p, final double pAck) {
        // All protocols see the same losses. The seed is hashed because similar seeds give nearly the same loss
        // pattern.
        final long seed = SplitMix64.mix(Math.round(p * 1e6));
        final String text = String.format(
                Locale.ROOT,
                "up.loss=%.4f%%:down.loss=%.4f%%:delay=%dus:seed=%d",
                p * 100,
                pAck * 100,
                Math.round(a * FRAME_NS / 1_000),
                seed & Long.MAX_VALUE);
        return new SimulatedNetwork(Impairment.parse(text), BITS_PER_SECOND);
    }
}
