package io.fizeau.transports.tls;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.framing.StreamFraming.LengthPrefix;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.nio.NioStack;
import io.fizeau.transports.nio.NioStack.Wait;
import io.fizeau.transports.socket.SocketOptions;
import io.fizeau.transports.tls.engine.TlsChannels;
import io.fizeau.transports.tls.engine.TlsContexts;
import java.util.List;
import java.util.Optional;

/**
 * TLS 1.3 by {@code SSLEngine} over the loop of {@code tcp-nio}: the same sockets, the same framing, the same threads, and between
 * them what the engine makes of the bytes. Handshakes are computed on the thread that drives.
 *
 * <p>Stateless and thread-safe, as every transport.
 */
public final class TlsNioTransport extends BaseTransport {
    /** For the service loader. */
    public TlsNioTransport() {
        super(
                "tls-nio",
                "TLS 1.3 by SSLEngine over the loop of tcp-nio",
                joined(List.of(Wait.OPTION), TlsContexts.options(), SocketOptions.all()));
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
    public Guarantees guarantees(final Settings settings) {
        final SocketOptions options = SocketOptions.of(settings);
        return NioStack.guarantees(
                        options.maxMessageBytes(), options.livenessNs(), settings.get(Wait.OPTION), drivingOf(settings))
                .with(Guarantee.ENCRYPTED, Guarantee.AUTHENTICATED, Guarantee.CROSSES_HOSTS, Guarantee.ALLOCATES);
    }

    @Override
    public EffectiveSettings effectiveSettings(final Settings settings) {
        return new EffectiveSettings(settings, CommonOptions.batchBytes(settings));
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        final SocketOptions options = SocketOptions.of(settings);
        final Driving driving = drivingOf(settings);
        final TlsChannels channels = new TlsChannels(TlsContexts.of(settings), driving == Driving.CALLER);
        final LengthPrefix framing = new LengthPrefix(options.maxMessageBytes(), options.gathersBytes());
        return NioStack.overTcp(name(), settings, driving, channels, framing).open(settings, context);
    }
}
