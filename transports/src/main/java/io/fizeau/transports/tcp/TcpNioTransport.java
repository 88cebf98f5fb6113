package io.fizeau.transports.tcp;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.transports.framing.LengthPrefixFraming;
import io.fizeau.transports.framing.StreamFraming;
import io.fizeau.transports.framing.Unframed;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.nio.ChannelFactory;
import io.fizeau.transports.nio.NioStack;
import io.fizeau.transports.nio.NioWaitStrategy;
import io.fizeau.transports.socket.SocketOptions;
import java.util.List;

/**
 * TCP over {@code SocketChannel} and {@code Selector} (epoll on Linux). One thread, the caller's or an internal one,
 * serves all connections of a node. See {@link SocketOptions} for dead peer detection.
 *
 * <p>In caller-driven mode the polling thread must also be the sending thread, and no locks are taken. With
 * {@code threading=internal} another thread may send under a per-connection lock, and batched sends from callbacks are
 * flushed after the callbacks of each read.
 */
public final class TcpNioTransport extends BaseTransport {
    /** The message framing. */
    static final Option<WireFraming> FRAMING = Option.choice(
            "framing",
            WireFraming.class,
            WireFraming.LENGTH,
            "message framing: length prefixes each message with its length; none is a raw byte stream in which each read is one message");

    /** Creates the transport. Called by the service loader. */
    public TcpNioTransport() {
        super(
                "tcp-nio",
                "TCP over SocketChannel and Selector, one thread for many connections",
                concatOptions(List.of(NioWaitStrategy.OPTION, FRAMING), SocketOptions.all()));
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.TCP;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final SocketOptions options = SocketOptions.of(settings);
        final Guarantees guarantees = NioStack.guarantees(
                        options.maxMessageBytes(),
                        options.livenessTimeoutNs(),
                        settings.get(NioWaitStrategy.OPTION),
                        threadingModeOf(settings))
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
        final StreamFraming framing = settings.get(FRAMING).framing(options.maxMessageBytes(), options.batchBytes());
        return NioStack.overTcp(name(), settings, threadingModeOf(settings), ChannelFactory.PLAIN, framing)
                .open(settings, context);
    }

    /** The message framing on the wire. */
    private enum WireFraming {
        /** A length prefix per message. */
        LENGTH,
        /** A raw byte stream. */
        NONE;

        StreamFraming framing(final int maxMessageBytes, final int batchBytes) {
            return this == LENGTH
                    ? new LengthPrefixFraming(maxMessageBytes, batchBytes)
                    : new Unframed(maxMessageBytes, batchBytes);
        }
    }
}
