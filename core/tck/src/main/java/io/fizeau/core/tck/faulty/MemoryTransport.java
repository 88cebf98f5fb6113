package io.fizeau.core.tck.faulty;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.GroupSupport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import io.fizeau.core.transport.WireProtocol;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An in-process transport with two ring buffers per connection and one injected {@link Fault}. Each instance is a
 * separate network. It is not registered with {@link java.util.ServiceLoader}; pass an instance to
 * {@link io.fizeau.core.registry.Transports#of}.
 */
public final class MemoryTransport implements Transport {
    private static final long LIVENESS_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Option<Boolean> WAITS = Option.flag("blocking", false, "whether send and poll block");

    private static final Option<Boolean> PORT =
            Option.flag("port", false, "whether a listener also opens a TCP port that rejects all input");
    private static final Option<Boolean> GROUP = Option.flag("group", false, "whether it has a group send");

    private final Fault fault;
    private final WireProtocol wireProtocol;
    private final Map<String, MemoryListener> listeners = new ConcurrentHashMap<>();
    private final List<MemoryGroup> groups = new CopyOnWriteArrayList<>();
    private final AtomicInteger addressCounter = new AtomicInteger();

    /** Creates a transport with the given fault. */
    public MemoryTransport(final Fault fault) {
        this(fault, WireProtocol.OTHER);
    }

    /** Creates a transport that declares the given protocol. */
    public MemoryTransport(final Fault fault, final WireProtocol wireProtocol) {
        this.wireProtocol = wireProtocol;
        this.fault = fault;
    }

    @Override
    public String name() {
        return "memory";
    }

    @Override
    public String description() {
        return "in-process ring buffers with the fault " + fault;
    }

    @Override
    public List<Option<?>> options() {
        return List.of(WAITS, PORT, GROUP);
    }

    @Override
    public GroupSupport groupSupport(final Settings settings) {
        return settings.get(GROUP) ? GroupSupport.ANY_NETWORK : GroupSupport.NONE;
    }

    @Override
    public WireProtocol wireProtocol() {
        return wireProtocol;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final Guarantees guarantees = Guarantees.connected(
                FaultyRingWriter.MAX_MESSAGE_BYTES,
                LIVENESS_NS,
                Guarantee.RELIABLE,
                Guarantee.ORDERED,
                Guarantee.KEEPS_BOUNDARIES,
                Guarantee.CONNECTED,
                Guarantee.DUPLEX,
                Guarantee.FLOW_CONTROLLED,
                Guarantee.REJECTS_GARBAGE);
        return guarantees.with(settings.get(WAITS) ? IoModel.THREAD_PER_CONNECTION : IoModel.POLLED_CONCURRENT);
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return ThreadingSupport.BOTH;
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return settings.get(PORT) ? HostPort.loopback() : new Channel("memory:" + addressCounter.incrementAndGet(), 0);
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return new MemoryNode(
                listeners,
                groups,
                fault,
                context,
                ThreadingSupport.BOTH.serverMode(settings.get(CommonOptions.THREADING)),
                settings.get(CommonOptions.SENDS),
                settings.get(WAITS));
    }
}
