package io.fizeau.transports.arq.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.arq.curve.SimulatedFlow;
import io.fizeau.transports.arq.curve.SimulatedNetwork;
import io.fizeau.transports.arq.selective.CongestionAlgorithm;
import io.fizeau.transports.arq.selective.SelectiveOptions;
import io.fizeau.transports.arq.selective.SelectiveRepeat;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.model.TcpThroughput;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests arq-selective on a 100 Mbit/s link with a 20 ms RTT.
 *
 * <p>The link rate counts whole 1472-byte datagrams, including this protocol's headers but not those of UDP and IP:
 * 8491 segments per second. Each carries 1428 bytes (97.0%) of user data. Datagrams are dropped before the bottleneck
 * and use none of its capacity, so throughput can exceed rate * (1 - p), the bound for loss after the bottleneck.
 */
@Tag("ci")
final class FlowTest {
    private static final int DATAGRAM_BYTES = 1_472;
    private static final double RATE = 100e6;
    private static final double SEGMENTS_PER_SECOND = RATE / 8 / DATAGRAM_BYTES;
    private static final double RTT_NS = 20e6;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long FIRST = 1L << 32;
    private static final int FIXED_SEGMENTS = 3 * 170; // three bandwidth-delay products
    private static final double P = .01;

    private static SimulatedNetwork network(final String more, final int seed) {
        return new SimulatedNetwork(
                Impairment.parse(
                        "rate=100mbit:delay=10ms:" + more + ":seed=" + (SplitMix64.mix(seed) & Long.MAX_VALUE)),
                0);
    }

    private static SimulatedFlow connect(
            final SimulatedNetwork network, final CongestionAlgorithm congestion, final int window) {
        final SelectiveOptions defaults = SelectiveOptions.DEFAULT;
        final SelectiveOptions options = new SelectiveOptions(
                congestion,
                congestion != CongestionAlgorithm.FIXED,
                defaults.ackEvery(),
                defaults.maxAckDelayNs(),
                defaults.granularityNs(),
                congestion == CongestionAlgorithm.FIXED ? FIXED_SEGMENTS : 0);
        return network.connect(
                new SelectiveRepeat(options),
                new ProtocolSettings(
                        DATAGRAM_BYTES, DATAGRAM_BYTES, window, false, false, FIRST, FIRST, (long) RTT_NS));
    }

    /** Returns the segments delivered per second after a warm-up. */
    private static double rate(final SimulatedNetwork network, final SimulatedFlow flow, final int seconds) {
        network.runFor(5 * SECOND);
        final long before = flow.delivered();
        network.runFor(seconds * SECOND);
        return (double) (flow.delivered() - before) / seconds;
    }

    /**
     * At most three bandwidth-delay products are in flight, and the receive window is twice that. With an equal receive
     * window, two thirds of it would sit in the bottleneck queue, the RTT would span the whole window, and every loss
     * would stall the sender.
     */
    @Test
    void shouldFillALossyLinkWithThreeBandwidthDelayProducts() {
        final SimulatedNetwork network = network("queue=1m:up.loss=1%", 1);
        final SimulatedFlow flow = connect(network, CongestionAlgorithm.FIXED, 2 * FIXED_SEGMENTS);
        flow.saturate();
        final double fraction = rate(network, flow, 20) / SEGMENTS_PER_SECOND;
        assertTrue(fraction >= .95 * (1 - P), () -> "utilization " + fraction);
        assertEquals(0, flow.counters().timeouts);
    }

    @Test
    void shouldUseMostOfLinkWhenReceiveWindowEqualsCwnd() {
        final SimulatedNetwork network = network("queue=1m:up.loss=1%", 1);
        final SimulatedFlow flow = connect(network, CongestionAlgorithm.FIXED, FIXED_SEGMENTS);
        flow.saturate();
        final double fraction = rate(network, flow, 20) / SEGMENTS_PER_SECOND;
        assertTrue(fraction > .7, () -> "utilization " + fraction);
    }

    @Test
    void shouldMatchMathisModel() {
        double sum = 0;
        final int seeds = 5;
        for (int seed = 1; seed <= seeds; seed++) {
            final SimulatedNetwork network = network("queue=1m:up.loss=1%", seed);
            final SimulatedFlow flow = connect(network, CongestionAlgorithm.NEWRENO, 1_024);
            flow.saturate();
            final double r = rate(network, flow, 60);
            sum += r;
        }
        final double ratio = sum / seeds / TcpThroughput.mathis(RTT_NS, P);
        assertTrue(ratio > .75 && ratio < 1.25, () -> ratio + " of Mathis");
    }

    @Test
    void shouldShareABottleneckFairly() {
        final SimulatedNetwork network = network("queue=256k", 1);
        final SimulatedFlow one = connect(network, CongestionAlgorithm.NEWRENO, 1_024);
        one.saturate();
        network.runFor(3 * SECOND);
        final SimulatedFlow other = connect(network, CongestionAlgorithm.NEWRENO, 1_024);
        other.saturate();
        network.runFor(10 * SECOND);
        final long oneBefore = one.delivered();
        final long otherBefore = other.delivered();
        network.runFor(60 * SECOND);
        final double x = one.delivered() - oneBefore;
        final double y = other.delivered() - otherBefore;
        final double jain = (x + y) * (x + y) / (2 * (x * x + y * y));
        final double used = (x + y) / 60 / SEGMENTS_PER_SECOND;
        assertTrue(jain >= .8, () -> x + " and " + y + " segments: " + jain);
        assertTrue(used > .8, () -> "total utilization " + used);
    }
}
