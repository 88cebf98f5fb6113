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

/**
 * ZeroMQ over JeroMQ, with a ROUTER socket per listener and a DEALER socket per client connection. ZeroMQ hides the
 * connection state, so the transport does not declare {@link Guarantee#CONNECTED}.
 */
public final class ZeroMqTransport implements Transport {
    static final int MAX_MESSAGE_BYTES = 1 << 20;

    /** Creates the transport. Called by the service loader. */
    public ZeroMqTransport() {}

    @Override
    public String name() {
        return "zeromq";
    }

    @Override
    public String description() {
        return "ZeroMQ over TCP with JeroMQ: DEALER and ROUTER";
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.TCP;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        return Guarantees.of(
                MAX_MESSAGE_BYTES,
                Guarantee.RELIABLE,
                Guarantee.ORDERED,
                Guarantee.KEEPS_BOUNDARIES,
                Guarantee.DUPLEX,
                Guarantee.FLOW_CONTROLLED,
                Guarantee.CROSSES_PROCESSES,
                Guarantee.CROSSES_HOSTS,
                Guarantee.LIBRARY_THREADS,
                Guarantee.ALLOCATES);
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return new ThreadingSupport(EnumSet.of(ThreadingMode.CALLER), EnumSet.of(ThreadingMode.CALLER));
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return HostPort.loopback();
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return new ZeroMqNode(context);
    }
}
