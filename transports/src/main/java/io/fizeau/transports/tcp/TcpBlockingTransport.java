package io.fizeau.transports.tcp;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.transports.blocking.BlockingNodeConfig;
import io.fizeau.transports.blocking.SocketDecorator;
import io.fizeau.transports.blocking.ThreadKind;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.socket.SocketOptions;
import java.util.List;

/**
 * Textbook TCP over {@code java.net.Socket} streams. The server runs one thread per connection. The client is
 * caller-driven and blocks in the read, so a closed loop is a write and a read on one thread; with
 * {@code threading=internal} it also runs one thread per connection. Batched sends from callbacks on such a thread are
 * flushed after the callbacks of each read. See {@link SocketOptions} for dead peer detection.
 *
 * <p>{@code send} blocks if the peer does not read. If both sides only send, they block each other until one closes.
 */
public final class TcpBlockingTransport extends BaseTransport {
    /** Creates the transport. Called by the service loader. */
    public TcpBlockingTransport() {
        super(
                "tcp-blocking",
                "TCP over java.net.Socket streams, a thread per connection",
                concatOptions(List.of(BlockingNodeConfig.READ_TIMEOUT, ThreadKind.THREADS), SocketOptions.all()));
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.TCP;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final SocketOptions options = SocketOptions.of(settings);
        return BlockingNodeConfig.guarantees(options.maxMessageBytes(), options.livenessTimeoutNs())
                .with(Guarantee.CROSSES_HOSTS);
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return BlockingNodeConfig.THREADING_SUPPORT;
    }

    @Override
    public Availability availability(final Settings settings) {
        return settings.get(ThreadKind.THREADS).availability();
    }

    @Override
    public EffectiveSettings effectiveSettings(final Settings settings) {
        return new EffectiveSettings(settings, CommonOptions.batchBytes(settings));
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return BlockingNodeConfig.overTcp(name(), settings, SocketDecorator.PLAIN)
                .open(context);
    }
}
