package io.fizeau.transports.arq.selective;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Relief;
import io.fizeau.core.settings.Settings;
import io.fizeau.transports.datagram.node.DatagramTransport;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import java.time.Duration;

/** {@code arq-selective}: retransmits only lost segments. */
public final class SelectiveTransport extends DatagramTransport {
    private static final Option<CongestionAlgorithm> CONGESTION = Option.choice(
            "cc",
            CongestionAlgorithm.class,
            SelectiveOptions.DEFAULT.congestion(),
            "congestion control: fixed window, NewReno or CUBIC");
    private static final Option<Boolean> PACING =
            Option.flag("pacing", SelectiveOptions.DEFAULT.isPaced(), "pace datagrams over the RTT");
    private static final Option<Integer> ACK_EVERY = Option.integer(
            "ackEvery", SelectiveOptions.DEFAULT.ackEvery(), 1, 256, "maximum number of data datagrams per ACK");
    private static final Option<Duration> ACK_DELAY = Option.duration(
            "ackDelay",
            Duration.ofNanos(SelectiveOptions.DEFAULT.maxAckDelayNs()),
            Duration.ZERO,
            Duration.ofMillis(500),
            "max ACK delay; must be the same on client and server");
    private static final Option<Duration> GRANULARITY = Option.duration(
            "granularity",
            Duration.ofNanos(SelectiveOptions.DEFAULT.granularityNs()),
            Duration.ofNanos(1_000),
            Duration.ofSeconds(1),
            "timer granularity (kGranularity of RFC 9002)");

    private static final Option<Integer> CWND_DATAGRAMS = Option.integer(
                    "cwndDatagrams",
                    0,
                    0,
                    16_384,
                    "maximum number of datagrams in flight with cc=fixed; 0 uses windowDatagrams")
            .relieving(Relief.WINDOW);

    /** Creates the transport. Called by the service loader. */
    public SelectiveTransport() {
        super(
                "arq-selective",
                "UDP with selective repeat: ACK ranges, loss detection, probes, congestion control",
                CONGESTION,
                PACING,
                ACK_EVERY,
                ACK_DELAY,
                GRANULARITY,
                CWND_DATAGRAMS);
    }

    @Override
    protected ReliabilityProtocolFactory protocolFactory(final Settings settings) {
        return new SelectiveRepeat(new SelectiveOptions(
                settings.get(CONGESTION),
                settings.get(PACING),
                settings.get(ACK_EVERY),
                settings.get(ACK_DELAY).toNanos(),
                settings.get(GRANULARITY).toNanos(),
                settings.get(CWND_DATAGRAMS)));
    }

    @Override
    protected int maxDatagramsInFlight(final Settings settings) {
        final int window = super.maxDatagramsInFlight(settings);
        return hasCongestionControl(settings) || settings.get(CWND_DATAGRAMS) == 0
                ? window
                : Math.min(window, settings.get(CWND_DATAGRAMS));
    }

    @Override
    protected boolean hasCongestionControl(final Settings settings) {
        return settings.get(CONGESTION) != CongestionAlgorithm.FIXED;
    }
}
