package io.fizeau.transports.inproc;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.transports.loop.BaseTransport;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An in-process transport with two Agrona one-to-one ring buffers per connection. It copies a message once and delivers
 * it in place, so its results show the overhead of the harness.
 *
 * <p>Addresses have the form {@code inproc:name#stream} and are visible to all nodes in the JVM. As with TCP, a
 * connection opens as soon as a listener exists, before the server accepts it.
 */
public final class InprocTransport extends BaseTransport {
    /** The maximum message length. */
    static final Option<Integer> MAX_MESSAGE = StandardOptions.maxMessage(64 << 10, 64, 16 << 20);

    /**
     * A node polls at least every 100 ms and then sees the peer's closed flag. The timeout is twice that, to allow for
     * slow hosts.
     */
    private static final long LIVENESS_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final AtomicInteger ADDRESS_COUNTER = new AtomicInteger();

    /** For the service loader. */
    public InprocTransport() {
        super("inproc", "ring buffers in one JVM: measures the overhead of the harness", List.of(MAX_MESSAGE));
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.OTHER;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        return reliableGuarantees(settings.get(MAX_MESSAGE), LIVENESS_TIMEOUT_NS, Guarantee.DUPLEX)
                .with(IoModel.POLLED_CONCURRENT);
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return new Channel(InprocNode.SCHEME + "any-" + ADDRESS_COUNTER.incrementAndGet(), 0);
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return applyThreadingMode(
                new InprocNode(settings.get(MAX_MESSAGE), threadingModeOf(settings), context), settings, context);
    }
}
