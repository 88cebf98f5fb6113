package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.address.Address;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** A test fixture with a server on its own thread and a client node, connected by in-memory rings. */
public final class LoadFixture implements AutoCloseable {
    /** The length of every message. */
    public static final int MESSAGE_BYTES = 256;

    private static final int RUN = 7;
    private static final long LONG_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long SHORT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final ConfiguredTransport transport;
    private final Node server;
    private final Node client;
    private final Node internalThreadsClient;
    private final Address address;
    private long timeoutNs = LONG_TIMEOUT_NS;
    private Guarantee[] waived = {};

    public LoadFixture(final Fault fault, final ConnectionHandler handler) {
        final Transports transports = Transports.of(List.of(new MemoryTransport(fault)), List.of());
        this.transport = transports.resolve("memory");
        this.server = transports
                .resolve("memory?threading=internal&idle=yield")
                .open(NodeContext.named("server", error -> {}));
        this.client = transport.open(NodeContext.named("client", error -> {}));
        this.internalThreadsClient =
                transports.resolve("memory?threading=internal&idle=yield").open(NodeContext.named("own", error -> {}));
        this.address = server.listen(transport.loopbackAddress(), handler).address();
    }

    public static LoadFixture withEchoServer(final Fault fault) {
        return new LoadFixture(fault, new EchoHandler(true, ServiceTime.NONE, true));
    }

    /** Shortens the timeout to two seconds, for tests that expect a timeout. */
    public LoadFixture withShortTimeout() {
        timeoutNs = SHORT_TIMEOUT_NS;
        return this;
    }

    /** Removes guarantees from those that the load generators see. */
    public LoadFixture without(final Guarantee... guarantees) {
        waived = guarantees.clone();
        return this;
    }

    ClosedLoop closedLoop() {
        return new ClosedLoop(clientContext(ThreadingMode.CALLER));
    }

    CreditBasedStream stream(final UnaryOperator<Guarantees> adjustGuarantees) {
        return new CreditBasedStream(new ClientContext(
                client, address, ThreadingMode.CALLER, settings(adjustGuarantees), RUN, PeerMonitor.NONE));
    }

    OpenLoop openLoop(final OpenLoopSettings open) {
        return openLoop(open, PeerMonitor.NONE);
    }

    OpenLoop openLoop(final OpenLoopSettings open, final PeerMonitor watch) {
        final LoadSettings settings = settings(UnaryOperator.identity());
        return new OpenLoop(
                new ClientContext(client, address, ThreadingMode.CALLER, settings, RUN, watch), open, Thread::new);
    }

    /** Returns a client context with the given threading mode. */
    public ClientContext clientContext(final ThreadingMode threadingMode) {
        final Node node = threadingMode == ThreadingMode.CALLER ? client : internalThreadsClient;
        return new ClientContext(
                node, address, threadingMode, settings(UnaryOperator.identity()), RUN, PeerMonitor.NONE);
    }

    /** Opens an additional caller-driven node, which the caller must close. */
    public Node openNode() {
        return transport.open(NodeContext.named("more", error -> {}));
    }

    public void closeServer() {
        server.close();
    }

    @Override
    public void close() {
        client.close();
        internalThreadsClient.close();
        server.close();
    }

    private LoadSettings settings(final UnaryOperator<Guarantees> adjustGuarantees) {
        return new LoadSettings(
                MESSAGE_BYTES,
                adjustGuarantees.apply(transport.guarantees().without(waived)),
                IdleMode.YIELD,
                timeoutNs);
    }
}
