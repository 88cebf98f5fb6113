package io.fizeau.transports.tls;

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
import io.fizeau.transports.blocking.BlockingStream;
import io.fizeau.transports.blocking.SocketDecorator;
import io.fizeau.transports.blocking.SocketStream;
import io.fizeau.transports.blocking.ThreadKind;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.socket.SocketOptions;
import io.fizeau.transports.tls.engine.TlsContexts;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/**
 * Textbook TLS 1.3 over {@code SSLSocket} streams, with the threading and framing of {@code tcp-blocking}. The
 * handshake runs on the receiving thread: the caller of {@code connect}, or the connection's own thread.
 *
 * <p>Stateless and thread-safe.
 */
public final class TlsBlockingTransport extends BaseTransport {
    /** Creates the transport. Called by the service loader. */
    public TlsBlockingTransport() {
        super(
                "tls-blocking",
                "TLS 1.3 over javax.net.ssl.SSLSocket streams, a thread per connection",
                concatOptions(
                        List.of(BlockingNodeConfig.READ_TIMEOUT, ThreadKind.THREADS),
                        TlsContexts.options(),
                        SocketOptions.all()));
    }

    @Override
    public Availability availability(final Settings settings) {
        final Availability threadAvailability = settings.get(ThreadKind.THREADS).availability();
        return threadAvailability.isAvailable() ? TlsContexts.availability(settings) : threadAvailability;
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.TCP;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final SocketOptions options = SocketOptions.of(settings);
        return BlockingNodeConfig.guarantees(options.maxMessageBytes(), options.livenessTimeoutNs())
                .with(Guarantee.ENCRYPTED, Guarantee.AUTHENTICATED, Guarantee.CROSSES_HOSTS, Guarantee.ALLOCATES);
    }

    @Override
    public Optional<String> withoutSecurity(final Settings settings) {
        return Optional.of("tcp-blocking");
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return BlockingNodeConfig.THREADING_SUPPORT;
    }

    @Override
    public EffectiveSettings effectiveSettings(final Settings settings) {
        return new EffectiveSettings(settings, CommonOptions.batchBytes(settings));
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        final TlsContexts contexts = TlsContexts.of(settings);
        final long connectTimeoutNs = SocketOptions.of(settings).connectTimeoutNs();
        return BlockingNodeConfig.overTcp(name(), settings, new TlsSocketDecorator(contexts, connectTimeoutNs))
                .open(context);
    }

    private record TlsSocketDecorator(TlsContexts contexts, long connectTimeoutNs) implements SocketDecorator {
        @Override
        public Socket newSocket() {
            return new MonitoredSocket();
        }

        @Override
        public BlockingStream wrap(final SocketStream tcpStream) {
            return new TlsStream(tcpStream, contexts, connectTimeoutNs);
        }
    }
}
