package io.fizeau.examples;

import io.fizeau.core.transport.WireProtocol;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import io.fizeau.transports.keys.KeyDirectory;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** QUIC (RFC 9000) over kwik, with one stream per connection. The client does not verify the server's certificate. */
public final class QuicTransport implements Transport {
    static final int MAX_MESSAGE_BYTES = 64 << 10;
    private static final long LIVENESS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    /** Creates the transport. Called by the service loader. */
    public QuicTransport() {}

    @Override
    public String name() {
        return "quic";
    }

    @Override
    public String description() {
        return "QUIC over kwik, one stream per connection";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(KeyDirectory.KEYS);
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
                Guarantee.FLOW_CONTROLLED,
                Guarantee.ENCRYPTED,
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
    public Availability availability(final Settings settings) {
        return KeyDirectory.availability(settings);
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return HostPort.loopback();
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.UDP;
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return new QuicNode(KeyDirectory.openOrCreate(settings).path(), context);
    }
}
