package io.fizeau.transports.arq.curve;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.arq.nak.FecOptions;
import io.fizeau.transports.arq.nak.ForwardErrorCorrection;
import io.fizeau.transports.arq.nak.NakTransport.NakBased;
import io.fizeau.transports.arq.selective.CongestionAlgorithm;
import io.fizeau.transports.arq.selective.SelectiveOptions;
import io.fizeau.transports.arq.selective.SelectiveRepeat;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.model.LossFormulas;
import io.fizeau.transports.link.model.RecoveryLatency;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Loss recovery latency with a 20 ms RTT, one message every 0.5 ms and no rate limit. */
final class RecoveryCurves {
    static final double RTT_NS = 20e6;
    static final long SEND_INTERVAL_NS = 500_000;
    static final int MESSAGES = 20_000;
    static final double GRANULARITY_NS = 1e6;
    private static final double NS_PER_MS = 1e6;
    private static final long INITIAL_SEQUENCE = 1L << 32;
    private static final int DATAGRAM_BYTES = 1_200;
    private static final int WINDOW = 1_024;
    private static final int BLOCK = 8;

    private RecoveryCurves() {}

    static ReliabilityProtocolFactory selective() {
        return new SelectiveRepeat(new SelectiveOptions(
                CongestionAlgorithm.FIXED,
                false,
                8,
                TimeUnit.MICROSECONDS.toNanos(250),
                TimeUnit.MILLISECONDS.toNanos(1),
                0));
    }

    static ReliabilityProtocolFactory fec(final int repairs) {
        // A block fills in 4 ms; no NAK is sent before it arrives.
        return new ForwardErrorCorrection(
                new FecOptions(BLOCK, repairs, 10_000_000, FecOptions.defaults().nakOptions()));
    }

    static SimulatedFlow flow(final SimulatedNetwork network, final ReliabilityProtocolFactory kind) {
        return network.connect(
                kind,
                new ProtocolSettings(
                        DATAGRAM_BYTES, DATAGRAM_BYTES, WINDOW, false, false, INITIAL_SEQUENCE, INITIAL_SEQUENCE, (long)
                                RTT_NS));
    }

    static SimulatedNetwork network(final double p) {
        return new SimulatedNetwork(
                Impairment.parse(String.format(
                        Locale.ROOT,
                        "up.loss=%.4f%%:delay=10ms:seed=%d",
                        p * 100,
                        SplitMix64.mix(Math.round(p * 1e6)) & Long.MAX_VALUE)),
                0);
    }

    private static SegmentLog run(final ReliabilityProtocolFactory kind, final double p) {
        final SimulatedNetwork network = network(p);
        final SimulatedFlow flow = flow(network, kind);
        flow.send(MESSAGES, SEND_INTERVAL_NS);
        network.runUntil(() -> flow.delivered() == MESSAGES);
        return flow.log();
    }

    private static double meanMs(final ReliabilityProtocolFactory kind, final double p) {
        return Arrays.stream(run(kind, p).recoveryLatenciesNs(MESSAGES))
                        .average()
                        .orElseThrow()
                / NS_PER_MS;
    }

    static Curve latency() {
        final Curve curve = Curve.of(
                "recovery",
                List.of(
                        "SACK: 1.5 RTT + 3g",
                        "measured selective",
                        "NAK: 1.5 RTT + g",
                        "measured nak",
                        "RTO + RTT/2",
                        "measured go-back-n",
                        "measured fec m = 2"));
        final double sackMs = RecoveryLatency.sackNs(RTT_NS, SEND_INTERVAL_NS, GRANULARITY_NS) / NS_PER_MS;
        final double nakMs = RecoveryLatency.nakNs(RTT_NS, SEND_INTERVAL_NS, 0) / NS_PER_MS;
        final double timeoutNs = RecoveryLatency.retransmissionTimeoutNs(RTT_NS, 0, GRANULARITY_NS, 0);
        final double timerMs = RecoveryLatency.tailNs(RTT_NS, timeoutNs) / NS_PER_MS;
        for (final double p : EfficiencyCurves.LOSSES) {
            curve.add(
                    p,
                    sackMs,
                    meanMs(selective(), p),
                    nakMs,
                    meanMs(NakBased.withDefaults(), p),
                    timerMs,
                    meanMs(GoBackN.withDefaults(), p),
                    meanMs(fec(2), p));
        }
        return curve;
    }

    static Curve residual() {
        final Curve curve =
                Curve.of("fec-residual", List.of("model m = 1", "measured m = 1", "model m = 2", "measured m = 2"));
        for (final double p : EfficiencyCurves.LOSSES) {
            curve.add(
                    p,
                    LossFormulas.fecResidual(BLOCK + 1, 1, p),
                    nakedFraction(1, p),
                    LossFormulas.fecResidual(BLOCK + 2, 2, p),
                    nakedFraction(2, p));
        }
        return curve;
    }

    /**
     * Returns the fraction of segments that took more than one RTT. FEC recovers a segment a few ms after RTT/2, so
     * these were NAKed.
     */
    private static double nakedFraction(final int repairs, final double p) {
        final long[] times = run(fec(repairs), p).recoveryLatenciesNs(MESSAGES);
        return (double) Arrays.stream(times).filter(ns -> ns > RTT_NS).count() / MESSAGES;
    }
}
