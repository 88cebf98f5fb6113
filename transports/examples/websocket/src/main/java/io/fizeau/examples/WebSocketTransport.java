package io.fizeau.examples;

import io.fizeau.core.transport.WireProtocol;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;

/**
 * WebSocket (RFC 6455) over Java-WebSocket. The library cannot pause reading, so the transport does not guarantee flow
 * control.
 */
public final class WebSocketTransport implements Transport {
    static final int MAX_MESSAGE_BYTES = 1 << 20;
    private static final long LIVENESS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** Creates the transport. Called by the service loader. */
    public WebSocketTransport() {}

    @Override
    public String name() {
        return "websocket";
    }

    @Override
    public String description() {
        return "WebSocket over Java-WebSocket, without TLS";
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.TCP;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        return Guarantees.connected(
                MAX_MESSAGE_BYTES,
                LIVENESS_TIMEOUT_NS,
                Guarantee.RELIABLE,
                Guarantee.ORDERED,
                Guarantee.KEEPS_BOUNDARIES,
                Guarantee.CONNECTED,
                Guarantee.DUPLEX,
                Guarantee.CROSSES_PROCESSES,
                Guarantee.CROSSES_HOSTS,
                Guarantee.CONCURRENT_SEND,
                Guarantee.LIBRARY_THREADS,
                Guarantee.ALLOCATES);
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return new ThreadingSupport(EnumSet.of(ThreadingMode.INTERNAL), EnumSet.of(ThreadingMode.INTERNAL));
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return HostPort.loopback();
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return new WebSocketNode(context);
    }
}
