package io.fizeau.transports.arq.nak;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.transports.datagram.node.DatagramTransport;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import java.time.Duration;

/** {@code arq-fec}: forward error correction, with NAKs for the residual loss. */
public final class FecTransport extends DatagramTransport {
    private static final FecOptions DEFAULTS = FecOptions.defaults();
    private static final Option<Integer> DATA_COUNT = Option.integer(
            "k", DEFAULTS.segments(), 1, FecOptions.MAX_SEGMENTS, "number of data datagrams per full block");
    private static final Option<Integer> REPAIR_COUNT =
            Option.integer("m", DEFAULTS.repairs(), 1, FecOptions.MAX_REPAIRS, "number of repair datagrams per block");
    private static final Option<Duration> BLOCK_DELAY = Option.duration(
            "blockDelay",
            Duration.ofNanos(DEFAULTS.blockDelayNs()),
            Duration.ZERO,
            Duration.ofSeconds(1),
            "maximum time to wait for a block to fill; 0 closes the block as soon as the sender is idle");
    private static final Option<Duration> NAK_DELAY =
            NakOptions.nakDelayOption(DEFAULTS.nakOptions().nakDelayNs());

    /** Creates the transport. Called by the service loader. */
    public FecTransport() {
        super(
                "arq-fec",
                "UDP with forward error correction (Reed-Solomon) and NAKs for the residual loss",
                DATA_COUNT,
                REPAIR_COUNT,
                BLOCK_DELAY,
                NAK_DELAY,
                NakOptions.RETRY_MAX,
                NakOptions.HEARTBEAT_MAX);
    }

    @Override
    protected ReliabilityProtocolFactory protocolFactory(final Settings settings) {
        return new ForwardErrorCorrection(new FecOptions(
                settings.get(DATA_COUNT),
                settings.get(REPAIR_COUNT),
                settings.get(BLOCK_DELAY).toNanos(),
                NakOptions.of(settings, NAK_DELAY)));
    }
}
