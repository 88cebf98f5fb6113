package io.fizeau.transports.arq.curve;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.arq.selective.CongestionAlgorithm;
import io.fizeau.transports.arq.selective.SelectiveOptions;
import io.fizeau.transports.arq.selective.SelectiveRepeat;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.model.TcpThroughput;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Throughput under congestion control: 100 Mbit/s, 20 ms RTT, random loss, 1472-byte datagrams. */
final class ThroughputCurves {
    private static final double RTT_NS = 20e6;
    private static final double MBIT_PER_SEGMENT = 1_472 * 8 / 1e6;
    private static final int SECONDS = 30;
    private static final long INITIAL_SEQUENCE = 1L << 32;

    private ThroughputCurves() {}

    static Curve curve() {
        final Curve curve = Curve.of(
                "congestion", List.of("Mathis", "PFTK", "measured newreno", "CUBIC RFC 9438", "measured cubic"));
        for (final double p : EfficiencyCurves.LOSSES) {
            curve.add(
                    p,
                    TcpThroughput.mathis(RTT_NS, p) * MBIT_PER_SEGMENT,
                    TcpThroughput.pftk(RTT_NS, RTT_NS + 1e6, 1, 1_024, p) * MBIT_PER_SEGMENT,
                    measured(CongestionAlgorithm.NEWRENO, p),
                    TcpThroughput.cubic(RTT_NS, p) * MBIT_PER_SEGMENT,
                    measured(CongestionAlgorithm.CUBIC, p));
        }
        return curve;
    }

    private static double measured(final CongestionAlgorithm congestion, final double p) {
        final SimulatedNetwork network = new SimulatedNetwork(
                Impairment.parse(String.format(
                        Locale.ROOT,
                        "rate=100mbit:queue=1m:delay=10ms:up.loss=%.4f%%:seed=%d",
                        p * 100,
                        SplitMix64.mix(Math.round(p * 1e6)) & Long.MAX_VALUE)),
                0);
        final SelectiveOptions defaults = SelectiveOptions.DEFAULT;
        final SelectiveOptions options = new SelectiveOptions(
                congestion, true, defaults.ackEvery(), defaults.maxAckDelayNs(), defaults.granularityNs(), 0);
        final SimulatedFlow flow = network.connect(
                new SelectiveRepeat(options),
                new ProtocolSettings(
                        1_472, 1_472, 1_024, false, false, INITIAL_SEQUENCE, INITIAL_SEQUENCE, (long) RTT_NS));
        flow.saturate();
        network.runFor(TimeUnit.SECONDS.toNanos(5));
        final long before = flow.delivered();
        network.runFor(TimeUnit.SECONDS.toNanos(SECONDS));
        return (flow.delivered() - before) * MBIT_PER_SEGMENT / SECONDS;
    }
}
