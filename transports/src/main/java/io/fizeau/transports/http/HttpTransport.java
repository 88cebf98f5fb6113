package io.fizeau.transports.http;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.nio.ChannelFactory;
import io.fizeau.transports.nio.InetFamily;
import io.fizeau.transports.nio.NioStack;
import io.fizeau.transports.nio.NioWaitStrategy;
import io.fizeau.transports.socket.SocketErrors;
import io.fizeau.transports.socket.SocketOptions;
import io.fizeau.transports.tls.engine.TlsChannelFactory;
import io.fizeau.transports.tls.engine.TlsContexts;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Base class of the HTTP/1.1 and HTTP/2 transports. Immutable and thread-safe. */
abstract class HttpTransport extends BaseTransport {
    /** The server runs on Jetty's threads; the JDK client is caller-driven. */
    static final ThreadingSupport JDK_THREADING =
            new ThreadingSupport(Set.of(ThreadingMode.INTERNAL), Set.of(ThreadingMode.CALLER));

    /** The server runs on Jetty's threads; the plain client supports both threading modes. */
    static final ThreadingSupport PLAIN_THREADING =
            new ThreadingSupport(Set.of(ThreadingMode.INTERNAL), EnumSet.allOf(ThreadingMode.class));

    private static final Option<Boolean> TLS = Option.flag("tls", false, "use TLS 1.3");

    HttpTransport(final String name, final String description, final Option<?>... specificOptions) {
        super(
                name,
                description,
                concatOptions(List.of(specificOptions), List.of(TLS), TlsContexts.options(), HttpOptions.all()));
    }

    /** Returns the guarantees that both HTTP transports share, plus the given ones. */
    static Guarantees commonGuarantees(final Settings settings, final Guarantee... additionalGuarantees) {
        final Guarantees guarantees = reliableGuarantees(
                        settings.get(SocketOptions.MAX_MESSAGE),
                        settings.get(HttpOptions.LIVENESS).toNanos(),
                        Guarantee.CROSSES_PROCESSES,
                        Guarantee.CROSSES_HOSTS,
                        Guarantee.REJECTS_GARBAGE,
                        Guarantee.ALLOCATES)
                .with(additionalGuarantees);
        return settings.get(TLS) ? guarantees.with(Guarantee.ENCRYPTED, Guarantee.AUTHENTICATED) : guarantees;
    }

    @Override
    public final Availability availability(final Settings settings) {
        return settings.get(TLS) ? TlsContexts.availability(settings) : Availability.available();
    }

    @Override
    public final Optional<String> withoutSecurity(final Settings settings) {
        return settings.get(TLS) ? Optional.of(name() + '?' + TLS.name() + "=false") : Optional.empty();
    }

    private static @Nullable TlsContexts tls(final Settings settings) {
        return settings.get(TLS) ? TlsContexts.of(settings) : null;
    }

    static Node openJdk(final HttpOptions options, final Settings settings, final NodeContext context) {
        final TlsContexts tls = tls(settings);
        return new HttpNode(options, tls, context, () -> {
            JDK_THREADING.clientMode(settings.get(CommonOptions.THREADING));
            return new JdkHttpNode(options, tls, context);
        });
    }

    static Node openPlain(
            final HttpOptions options,
            final Settings settings,
            final NioWaitStrategy waitStrategy,
            final NodeContext context) {
        final TlsContexts tls = tls(settings);
        final ThreadingMode threadingMode = PLAIN_THREADING.clientMode(settings.get(CommonOptions.THREADING));
        final NioStack stack = new NioStack(
                options.transportName(),
                new InetFamily(options.transportName(), socketOptions(options)),
                tls == null ? ChannelFactory.PLAIN : new TlsChannelFactory(tls, threadingMode == ThreadingMode.CALLER),
                new Http1ClientFraming(options),
                waitStrategy,
                threadingMode,
                options.maxMessageBytes(),
                options.batchBytes(),
                options.connectTimeoutNs(),
                options.requestTimeoutNs());
        return new HttpNode(options, tls, context, () -> stack.open(settings, context));
    }

    @Override
    public final WireProtocol wireProtocol() {
        return WireProtocol.TCP;
    }

    @Override
    public final EffectiveSettings effectiveSettings(final Settings settings) {
        return new EffectiveSettings(settings, HttpOptions.batchBytesOf(settings));
    }

    /**
     * Returns the socket options. A dead host is detected by the response timeout, so TCP keep-alive keeps its default.
     */
    private static SocketOptions socketOptions(final HttpOptions options) {
        return new SocketOptions(
                options.maxMessageBytes(),
                0,
                options.connectTimeoutNs(),
                SocketOptions.LIVENESS.defaultValue().toNanos(),
                true,
                options.sendBufferBytes(),
                options.receiveBufferBytes(),
                options.backlog());
    }

    /**
     * A node with one Jetty server per listener and one lazily created client. Any thread may listen and close; the
     * threading rules of the other methods depend on the client implementation.
     */
    private static final class HttpNode implements Node {
        private final HttpOptions options;
        private final @Nullable TlsContexts tls;
        private final NodeContext context;
        private final Supplier<Node> clientFactory; // creates a connect-only node
        private final Object lock = new Object();
        private final Set<HttpListener> listeners = new HashSet<>(); // guarded by lock
        private volatile @Nullable Node client; // written under lock
        private volatile boolean isClosed; // written under lock

        HttpNode(
                final HttpOptions options,
                final @Nullable TlsContexts tls,
                final NodeContext context,
                final Supplier<Node> clientFactory) {
            this.options = options;
            this.tls = tls;
            this.context = context;
            this.clientFactory = clientFactory;
        }

        @Override
        public Listener listen(final Address address, final ConnectionHandler handler) {
            final HostPort bindAddress = SocketErrors.requireHostPort(options.transportName(), address);
            requireOpen();
            final HttpListener listener = HttpListener.listen(bindAddress, handler, options, tls, context);
            synchronized (lock) {
                if (!isClosed) {
                    listeners.add(listener);
                    return listener;
                }
            }
            listener.shutdown();
            throw SocketErrors.nodeClosed(context.name());
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler handler) {
            return client().connect(SocketErrors.requireHostPort(options.transportName(), address), handler);
        }

        private Node client() {
            synchronized (lock) {
                requireOpen();
                Node currentClient = client;
                if (currentClient == null) {
                    currentClient = clientFactory.get();
                    client = currentClient;
                }
                return currentClient;
            }
        }

        private void requireOpen() {
            if (isClosed) {
                throw SocketErrors.nodeClosed(context.name());
            }
        }

        @Override
        public int poll(final int limit) {
            final Node currentClient = client;
            return currentClient == null || isClosed ? 0 : currentClient.poll(limit);
        }

        @Override
        public void close() {
            final List<HttpListener> openListeners;
            final Node openClient;
            synchronized (lock) {
                isClosed = true;
                openListeners = List.copyOf(listeners);
                listeners.clear();
                openClient = client;
            }
            if (openClient != null) {
                openClient.close();
            }
            openListeners.forEach(HttpListener::shutdown);
        }
    }
}
