package io.fizeau.plugins.http;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.plugins.loop.OptionalTlsTransport;
import io.fizeau.transports.socket.SocketOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Sends each message as the content of one POST. The response is 200 with one message, or 204 without. So the transport is not
 * {@link Guarantee#DUPLEX}. Stateless.
 */
abstract class HttpTransport extends OptionalTlsTransport {
    static final Option<Duration> REQUEST_TIMEOUT = Option.duration(
            "requestTimeout",
            Duration.ofSeconds(30),
            Duration.ofMillis(100),
            Duration.ofHours(1),
            "the time for a client to complete a request that it has begun, or to read a response");
    static final Option<Integer> MAX_HEADER = Option.bytes(
            "maxHeader", 8 << 10, 1 << 10, 64 << 10, "the maximum length of a request's line, and of its headers");
    static final Option<Integer> MAX_CONNECTIONS =
            Option.integer("maxConnections", 16_384, 1, 1 << 20, "the maximum number of a server's connections");

    final boolean isHttp2;

    HttpTransport(final boolean isHttp2) {
        this.isHttp2 = isHttp2;
    }

    @Override
    public List<Option<?>> options() {
        final List<Option<?>> options = new ArrayList<>(super.options());
        options.addAll(List.of(
                REQUEST_TIMEOUT, MAX_HEADER, MAX_CONNECTIONS, SocketOptions.SEND_BUFFER, SocketOptions.RECEIVE_BUFFER));
        return List.copyOf(options);
    }

    @Override
    public final Guarantees guarantees(final Settings settings) {
        final Guarantees ordered = super.guarantees(settings).with(Guarantee.REJECTS_GARBAGE);
        return isOrdered(settings) ? ordered : ordered.without(Guarantee.ORDERED);
    }

    /** Returns whether messages are delivered in the order in which their requests began. */
    final boolean isOrdered(final Settings settings) {
        return !isHttp2 || settings.get(StandardOptions.ORDERED);
    }

    @Override
    public final ThreadingSupport threadingSupport(final Settings settings) {
        return new ThreadingSupport(Set.of(ThreadingMode.CALLER), Set.of(ThreadingMode.CALLER));
    }

    /** With one request in flight, HTTP/1.1 has nothing to batch. */
    @Override
    protected final int batchBytes(final Settings settings) {
        return isHttp2 ? super.batchBytes(settings) : 0;
    }

    @Override
    public final Node open(final Settings settings, final NodeContext context) {
        return new HttpNode(this, loopSettings(settings), resolve(settings), tls(settings), context);
    }
}
