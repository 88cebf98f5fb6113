package io.fizeau.transports.arq.curve;

import io.fizeau.transports.arq.cumulative.CumulativeOptions;
import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.arq.cumulative.StopAndWaitTransport.StopAndWait;
import io.fizeau.transports.arq.nak.FecOptions;
import io.fizeau.transports.arq.nak.ForwardErrorCorrection;
import io.fizeau.transports.arq.nak.NakOptions;
import io.fizeau.transports.arq.nak.NakTransport.NakBased;
import io.fizeau.transports.arq.selective.CongestionAlgorithm;
import io.fizeau.transports.arq.selective.SelectiveOptions;
import io.fizeau.transports.arq.selective.SelectiveRepeat;
import io.fizeau.transports.link.model.ArqEfficiency;
import io.fizeau.transports.link.model.LossFormulas;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Link utilization of each protocol as a function of the loss rate. */
final class EfficiencyCurves {
    static final double[] LOSSES = {.001, .002, .005, .01, .02, .05, .1, .2};
    static final String MEASURED = "measured";
    /** The timer's granularity in frames. */
    private static final double GRANULARITY = .1;
    /** RTO limits wide enough to have no effect. */
    static final CumulativeOptions TIMEOUTS = new CumulativeOptions(1, TimeUnit.SECONDS.toNanos(120));

    private static final SelectiveOptions SELECTIVE = new SelectiveOptions(
            CongestionAlgorithm.FIXED,
            false,
            1,
            TimeUnit.MICROSECONDS.toNanos(250),
            TimeUnit.MILLISECONDS.toNanos(1),
            0);
    private static final NakOptions NAK_OPTIONS =
            new NakOptions(0, TimeUnit.SECONDS.toNanos(60), TimeUnit.SECONDS.toNanos(60));
    /** The value of a that gives an RTT of 32 frames, so that a power-of-two window matches it. */
    private static final double A_FOR_32_FRAME_RTT = 15.5;

    private static final int BDP_FRAMES = 32;

    private EfficiencyCurves() {}

    static Curve stopAndWait() {
        final Curve curve = Curve.of(
                "stop-and-wait",
                List.of("with backoff", MEASURED, "with ACK loss and backoff", "measured with ACK loss"));
        for (final double p : LOSSES) {
            final TextbookLink.EfficiencyResult one = TextbookLink.run(new StopAndWait(TIMEOUTS), 1, 1, p, 0);
            final TextbookLink.EfficiencyResult both = TextbookLink.run(new StopAndWait(TIMEOUTS), 1, 1, p, p);
            curve.add(
                    p,
                    efficiencyWithBackoff(3, 3 + GRANULARITY, one.loss()),
                    one.efficiency(),
                    efficiencyWithBackoff(3, 3 + GRANULARITY, 1 - (1 - both.loss()) * (1 - both.ackLoss())),
                    both.efficiency());
        }
        return curve;
    }

    /**
     * Returns the efficiency with exponential backoff. A frame takes one RTT, plus RTO * (2^K - 1) for K consecutive
     * losses. K is geometric, so E[2^K] = (1-p)/(1-2p), which diverges from p = 1/2.
     */
    private static double efficiencyWithBackoff(final double rttFrames, final double timeoutFrames, final double p) {
        return 1 / (rttFrames + timeoutFrames * p / (1 - 2 * p));
    }

    static Curve goBackN() {
        final Curve curve = Curve.of("go-back-n", List.of("m = 2+2a with backoff", MEASURED));
        final double timer = ArqEfficiency.timerRetransmissions(10);
        for (final double p : LOSSES) {
            final TextbookLink.EfficiencyResult result =
                    TextbookLink.run(new GoBackN(TIMEOUTS), 64, 10, p, 0, 4 * TextbookLink.SEGMENTS);
            curve.add(p, efficiencyWithBackoff(1, timer, result.loss()), result.efficiency());
        }
        return curve;
    }

    static Curve selective() {
        final Curve curve = Curve.of(
                "selective",
                List.of("1-p", "ideal protocol W = 32", "measured W = 32", "measured W = 64", "measured W = 128"));
        for (final double p : LOSSES) {
            final SelectiveRepeat kind = new SelectiveRepeat(SELECTIVE);
            final TextbookLink.EfficiencyResult one = TextbookLink.run(kind, BDP_FRAMES, A_FOR_32_FRAME_RTT, p, 0);
            curve.add(
                    p,
                    ArqEfficiency.selectiveRepeat(A_FOR_32_FRAME_RTT, one.loss(), BDP_FRAMES),
                    IdealSelectiveRepeat.efficiency(BDP_FRAMES, BDP_FRAMES, p, 10 * TextbookLink.SEGMENTS),
                    one.efficiency(),
                    TextbookLink.run(kind, 2 * BDP_FRAMES, A_FOR_32_FRAME_RTT, p, 0)
                            .efficiency(),
                    TextbookLink.run(kind, 4 * BDP_FRAMES, A_FOR_32_FRAME_RTT, p, 0)
                            .efficiency());
        }
        return curve;
    }

    static Curve nak() {
        final Curve curve = Curve.of("nak", List.of("1-p", "measured W = 64", "measured W = 256"));
        for (final double p : LOSSES) {
            final NakBased kind = new NakBased(NAK_OPTIONS);
            final TextbookLink.EfficiencyResult one = TextbookLink.run(kind, 2 * BDP_FRAMES, A_FOR_32_FRAME_RTT, p, 0);
            curve.add(
                    p,
                    1 - one.loss(),
                    one.efficiency(),
                    TextbookLink.run(kind, 8 * BDP_FRAMES, A_FOR_32_FRAME_RTT, p, 0)
                            .efficiency());
        }
        return curve;
    }

    static Curve fec() {
        final Curve curve = Curve.of("fec", List.of("model m = 1", "measured m = 1", "model m = 2", "measured m = 2"));
        for (final double p : LOSSES) {
            final TextbookLink.EfficiencyResult one = fec(1, p);
            final TextbookLink.EfficiencyResult two = fec(2, p);
            curve.add(
                    p, fecEfficiency(1, one.loss()), one.efficiency(), fecEfficiency(2, two.loss()), two.efficiency());
        }
        return curve;
    }

    private static TextbookLink.EfficiencyResult fec(final int repairs, final double p) {
        final FecOptions options = new FecOptions(
                8, repairs, TimeUnit.SECONDS.toNanos(1), NAK_OPTIONS.withNakDelayNs(TimeUnit.SECONDS.toNanos(1)));
        return TextbookLink.run(new ForwardErrorCorrection(options), 8 * BDP_FRAMES, A_FOR_32_FRAME_RTT, p, 0);
    }

    /** Returns the reciprocal of the frames per segment: FEC overhead plus retransmissions of the residual loss. */
    private static double fecEfficiency(final int repairs, final double p) {
        final double residual = LossFormulas.fecResidual(8 + repairs, repairs, p);
        return 1 / ((8.0 + repairs) / 8 + residual / (1 - p));
    }
}
