package io.fizeau.transports.http;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.DrivingSupport;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.nio.ConnectionChannel.ChannelFactory;
import io.fizeau.transports.nio.InetFamily;
import io.fizeau.transports.nio.NioStack;
import io.fizeau.transports.nio.NioStack.Wait;
import io.fizeau.transports.socket.SocketErrors;
import io.fizeau.transports.socket.SocketOptions;
import io.fizeau.transports.tls.engine.TlsChannels;
import io.fizeau.transports.tls.engine.TlsContexts;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the two transports have alike. Immutable and thread-safe. */
abstract class HttpTransport extends BaseTransport {
    /** The listening end is Jetty's, the connecting end is polled: the JDK's client. */
    static final DrivingSupport JDK_DRIVING = new DrivingSupport(Set.of(Driving.OWN), Set.of(Driving.CALLER));

    /** The same with a client that can run on a thread of its own. */
    static final DrivingSupport PLAIN_DRIVING = new DrivingSupport(Set.of(Driving.OWN), EnumSet.allOf(Driving.class));

    /** Whether all of it goes over TLS. */
    private static final Option<Boolean> TLS = Option.flag("tls", false, "everything over TLS 1.3");

    HttpTransport(final String name, final String description, final Option<?>... first) {
        super(name, description, joined(List.of(first), List.of(TLS), TlsContexts.options(), HttpOptions.all()));
    }

    /** What both promise, and more. */
    static Guarantees promises(final Settings settings, final Guarantee... more) {
        final Guarantees guarantees = reliable(
                        settings.get(SocketOptions.MAX_MESSAGE),
                        settings.get(HttpOptions.LIVENESS).toNanos(),
                        Guarantee.CROSSES_PROCESSES,
                        Guarantee.CROSSES_HOSTS,
                        Guarantee.REJECTS_GARBAGE,
                        Guarantee.ALLOCATES)
                .with(more);
        return settings.get(TLS) ? guarantees.with(Guarantee.ENCRYPTED, Guarantee.AUTHENTICATED) : guarantees;
    }

    @Override
    public final Availability availability(final Settings settings) {
        return settings.get(TLS) ? TlsContexts.availability(settings) : Availability.yes();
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
            JDK_DRIVING.forConnecting(settings.get(CommonOptions.DRIVING));
            return new JdkNode(options, tls, context);
        });
    }

    static Node openPlain(
            final HttpOptions options, final Settings settings, final Wait waiting, final NodeContext context) {
        final TlsContexts tls = tls(settings);
        final Driving driving = PLAIN_DRIVING.forConnecting(settings.get(CommonOptions.DRIVING));
        final NioStack stack = new NioStack(
                options.transport(),
                new InetFamily(options.transport(), sockets(options)),
                tls == null ? ChannelFactory.PLAIN : new TlsChannels(tls, driving == Driving.CALLER),
                new PlainFraming(options),
                waiting,
                driving,
                options.maxMessageBytes(),
                options.batchBytes(),
                options.connectTimeoutNs(),
                options.requestTimeoutNs());
        return new HttpNode(options, tls, context, () -> stack.open(settings, context));
    }

    @Override
    public final EffectiveSettings effectiveSettings(final Settings settings) {
        return new EffectiveSettings(settings, HttpOptions.batchBytesOf(settings));
    }

    /** A vanished host is noticed by the requests that it does not answer, so the kernel's probes hardly matter. */
    private static SocketOptions sockets(final HttpOptions options) {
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
     * One end: Jetty servers for what listens here, and one client for what connects from here, which is made when it is needed. Listening
     * and closing may be done by any thread, the rest as the client says.
     */
    private static final class HttpNode implements Node {
        private final HttpOptions options;
        private final @Nullable TlsContexts tls;
        private final NodeContext context;
        private final Supplier<Node> newClient; // which only connects
        private final Object guard = new Object();
        private final Set<HttpListener> listeners = new HashSet<>(); // under the guard
        private volatile @Nullable Node client; // under the guard
        private volatile boolean isClosed; // under the guard

        HttpNode(
                final HttpOptions options,
                final @Nullable TlsContexts tls,
                final NodeContext context,
                final Supplier<Node> newClient) {
            this.options = options;
            this.tls = tls;
            this.context = context;
            this.newClient = newClient;
        }

        @Override
        public Listener listen(final Address address, final ConnectionHandler handler) {
            final HostPort wanted = SocketErrors.requireHostPort(options.transport(), address);
            requireOpen();
            final HttpListener listener = HttpListener.listen(wanted, handler, options, tls, context);
            synchronized (guard) {
                if (!isClosed) {
                    listeners.add(listener);
                    return listener;
                }
            }
            listener.end();
            throw SocketErrors.nodeClosed(context.name());
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler handler) {
            return client().connect(SocketErrors.requireHostPort(options.transport(), address), handler);
        }

        private Node client() {
            synchronized (guard) {
                requireOpen();
                Node made = client;
                if (made == null) {
                    made = newClient.get();
                    client = made;
                }
                return made;
            }
        }

        private void requireOpen() {
            if (isClosed) {
                throw SocketErrors.nodeClosed(context.name());
            }
        }

        @Override
        public int poll(final int limit) {
            final Node polled = client;
            return polled == null || isClosed ? 0 : polled.poll(limit);
        }

        @Override
        public void close() {
            final List<HttpListener> all;
            final Node last;
            synchronized (guard) {
                isClosed = true;
                all = List.copyOf(listeners);
                listeners.clear();
                last = client;
            }
            if (last != null) {
                last.close();
            }
            all.forEach(HttpListener::end);
        }
    }
}
