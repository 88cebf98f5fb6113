package io.fizeau.bench.suite;

import io.fizeau.bench.fork.load.PassThroughLayer;
import io.fizeau.core.address.Address;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import io.fizeau.core.transport.WireProtocol;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Exposes the TCK's faulty transports to forks, to test that the suites detect their faults. */
public final class FaultyTransport implements Transport {
    private static final Map<Fault, MemoryTransport> NETWORKS = new EnumMap<>(Fault.class);
    private static final Option<Fault> FAULT = Option.choice("fault", Fault.class, Fault.NONE, "the fault to inject");
    private static final Option<Boolean> RELIABLE = Option.flag("reliable", true, "whether it guarantees delivery");
    private static final Option<Integer> ALLOCATE =
            Option.integer("allocate", 0, 0, 1 << 20, "bytes that a layer allocates per send");
    private static final Transport CORRECT = new MemoryTransport(Fault.NONE);

    @Override
    public String name() {
        return "faulty";
    }

    @Override
    public String description() {
        return "two rings in one JVM, for tests";
    }

    @Override
    public List<Option<?>> options() {
        final List<Option<?>> options = new ArrayList<>(CORRECT.options());
        options.addAll(List.of(FAULT, RELIABLE, ALLOCATE));
        return options;
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.OTHER;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final Guarantees all = CORRECT.guarantees(settings);
        return settings.get(RELIABLE) ? all : all.without(Guarantee.RELIABLE);
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return CORRECT.threadingSupport(settings);
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return network(settings).loopbackAddress(settings);
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        final Node node = network(settings).open(settings, context);
        final int bytes = settings.get(ALLOCATE);
        return bytes == 0 ? node : new AllocatingLayer(bytes).wrap(settings, guarantees(settings), node, context);
    }

    private static final class AllocatingLayer extends PassThroughLayer {
        private static final int ARRAY_HEADER_BYTES = 16;
        private final int bytes;

        AllocatingLayer(final int bytes) {
            super("allocate");
            this.bytes = bytes;
        }

        @Override
        protected Consumer<DirectBuffer> newObserver() {
            final AtomicReference<byte[]> sink = new AtomicReference<>();
            return message -> sink.set(new byte[bytes - ARRAY_HEADER_BYTES]);
        }
    }

    private static MemoryTransport network(final Settings settings) {
        synchronized (NETWORKS) {
            return NETWORKS.computeIfAbsent(settings.get(FAULT), MemoryTransport::new);
        }
    }
}
