package io.fizeau.transports.tls;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.transports.framing.LengthPrefixFraming;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.nio.NioStack;
import io.fizeau.transports.nio.NioWaitStrategy;
import io.fizeau.transports.socket.SocketOptions;
import io.fizeau.transports.tls.engine.TlsChannelFactory;
import io.fizeau.transports.tls.engine.TlsContexts;
import java.util.List;
import java.util.Optional;

/**
 * TLS 1.3 with {@code SSLEngine} on top of the sockets, framing and event loop of {@code tcp-nio}. Handshakes run on
 * the polling thread.
 *
 * <p>Stateless and thread-safe.
 */
public final class TlsNioTransport extends BaseTransport {
    /** Creates the transport. Called by the service loader. */
    public TlsNioTransport() {
        super(
                "tls-nio",
                "TLS 1.3 with SSLEngine on the event loop of tcp-nio",
                concatOptions(List.of(NioWaitStrategy.OPTION), TlsContexts.options(), SocketOptions.all()));
    }

    @Override
    public Optional<String> withoutSecurity(final Settings settings) {
        return Optional.of("tcp-nio");
    }

    @Override
    public Availability availability(final Settings settings) {
        return TlsContexts.availability(settings);
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.TCP;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final SocketOptions options = SocketOptions.of(settings);
        return NioStack.guarantees(
                        options.maxMessageBytes(),
                        options.livenessTimeoutNs(),
                        settings.get(NioWaitStrategy.OPTION),
                        threadingModeOf(settings))
                .with(Guarantee.ENCRYPTED, Guarantee.AUTHENTICATED, Guarantee.CROSSES_HOSTS, Guarantee.ALLOCATES);
    }

    @Override
    public EffectiveSettings effectiveSettings(final Settings settings) {
        return new EffectiveSettings(settings, CommonOptions.batchBytes(settings));
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        final SocketOptions options = SocketOptions.of(settings);
        final ThreadingMode threadingMode = threadingModeOf(settings);
        final TlsChannelFactory channelFactory =
                new TlsChannelFactory(TlsContexts.of(settings), threadingMode == ThreadingMode.CALLER);
        final LengthPrefixFraming framing = new LengthPrefixFraming(options.maxMessageBytes(), options.batchBytes());
        return NioStack.overTcp(name(), settings, threadingMode, channelFactory, framing)
                .open(settings, context);
    }
}
