package io.fizeau.transports.tcp;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.framing.StreamFraming;
import io.fizeau.transports.framing.StreamFraming.LengthPrefix;
import io.fizeau.transports.framing.Unframed;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.nio.ConnectionChannel.ChannelFactory;
import io.fizeau.transports.nio.NioStack;
import io.fizeau.transports.nio.NioStack.Wait;
import io.fizeau.transports.socket.SocketOptions;
import java.util.List;

/**
 * TCP over {@code SocketChannel} and {@code Selector} (epoll on Linux): one thread, the caller's or the node's own, serves all
 * connections of a node. See {@link SocketOptions} for how soon a vanished host is noticed.
 *
 * <p>Driven by the caller, the thread that polls must also be the one that sends: the node then takes no lock on either path.
 * With {@code driving=own} another thread may send, under a lock of that connection, and
 * what callbacks gather is flushed when those of one read are done.
 */
public final class TcpNioTransport extends BaseTransport {
    /** Whether messages have boundaries on the wire. */
    static final Option<WireFraming> FRAMING = Option.choice(
            "framing",
            WireFraming.class,
            WireFraming.LENGTH,
            "a length before each message, or none: plain bytes, and what one read brings is one message");

    /** For the service loader. */
    public TcpNioTransport() {
        super(
                "tcp-nio",
                "TCP over SocketChannel and Selector, one thread for many connections",
                joined(List.of(Wait.OPTION, FRAMING), SocketOptions.all()));
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final SocketOptions options = SocketOptions.of(settings);
        final Guarantees guarantees = NioStack.guarantees(
                        options.maxMessageBytes(), options.livenessNs(), settings.get(Wait.OPTION), drivingOf(settings))
                .with(Guarantee.CROSSES_HOSTS);
        return settings.get(FRAMING) == WireFraming.NONE ? guarantees.without(Guarantee.KEEPS_BOUNDARIES) : guarantees;
    }

    @Override
    public EffectiveSettings effectiveSettings(final Settings settings) {
        return new EffectiveSettings(settings, CommonOptions.batchBytes(settings));
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        final SocketOptions options = SocketOptions.of(settings);
        final StreamFraming framing = settings.get(FRAMING).framing(options.maxMessageBytes(), options.gathersBytes());
        return NioStack.overTcp(name(), settings, drivingOf(settings), ChannelFactory.PLAIN, framing)
                .open(settings, context);
    }

    /** Whether messages have boundaries on the wire. */
    private enum WireFraming {
        /** A length before each. */
        LENGTH,
        /** Nothing but their bytes. */
        NONE;

        StreamFraming framing(final int maxMessageBytes, final int gathersBytes) {
            return this == LENGTH
                    ? new LengthPrefix(maxMessageBytes, gathersBytes)
                    : new Unframed(maxMessageBytes, gathersBytes);
        }
    }
}
