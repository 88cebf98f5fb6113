package io.fizeau.core.tck.rig;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.process.RunningProcess;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.SendMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.GroupSupport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.WireProtocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Assumptions;

/** The fixture of one TCK test, which owns its nodes, servers and threads. Used by the test thread. */
public final class TckFixture implements AutoCloseable {
    private final Transports registry;
    private final TransportSpec spec;
    private final Supplier<RemoteJvm> remoteJvm;
    private final long timeoutNs;
    private final ContractViolations violations = new ContractViolations();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final List<Thread> nodeThreads = new CopyOnWriteArrayList<>();
    private final List<Thread> testThreads = new CopyOnWriteArrayList<>();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final List<TckClient> clients = new CopyOnWriteArrayList<>();
    private final List<Supplier<String>> traceSources = new ArrayList<>();

    /**
     * Creates an empty fixture.
     *
     * @param remoteJvm starts the remote JVM on demand.
     * @param timeoutNs the default timeout of waits.
     */
    public TckFixture(
            final Transports registry,
            final TransportSpec spec,
            final Supplier<RemoteJvm> remoteJvm,
            final long timeoutNs) {
        this.timeoutNs = timeoutNs;
        this.registry = registry;
        this.spec = spec;
        this.remoteJvm = remoteJvm;
    }

    /** Returns the transport under test with the given threading mode and send mode. */
    public ConfiguredTransport configured(final ThreadingMode mode, final SendMode sendMode) {
        return registry.resolve(
                spec.with(CommonOptions.THREADING.name(), mode.name().toLowerCase(Locale.ROOT))
                        .with(CommonOptions.SENDS.name(), sendMode.name().toLowerCase(Locale.ROOT)));
    }

    /** Returns the guarantees in the given threading mode, without batching. */
    public Guarantees guarantees(final ThreadingMode mode) {
        return guarantees(mode, SendMode.EACH);
    }

    /** Subtracts the length prefix from the maximum message length if the TCK adds its own framing. */
    private Guarantees guarantees(final ThreadingMode mode, final SendMode sendMode) {
        final Guarantees declared = configured(mode, sendMode).guarantees();
        return declared.has(Guarantee.KEEPS_BOUNDARIES)
                ? declared
                : declared.withMaxMessageBytes(declared.maxMessageBytes() - LengthPrefixedConnection.LENGTH_BYTES);
    }

    /**
     * Opens a node that closes with this fixture. Adds framing if the transport does not preserve message boundaries.
     */
    public Node open(final String name, final ThreadingMode mode, final SendMode sendMode) {
        final AtomicInteger count = new AtomicInteger();
        final UnaryOperator<Thread> register = thread -> {
            thread.setName("tck-" + name + '-' + count.getAndIncrement());
            thread.setDaemon(true);
            nodeThreads.add(thread);
            return thread;
        };
        final ConfiguredTransport transport = configured(mode, sendMode);
        final NodeContext context = new NodeContext(name, task -> register.apply(new Thread(task)), errors::add);
        final Node rawNode = transport.guarantees().ioModel().isThreadConfined()
                ? new ConfinedNode(
                        task -> register.apply(transport.transport().newEventLoopThread(task)),
                        () -> transport.open(context))
                : transport.open(context);
        final Node node =
                transport.guarantees().has(Guarantee.KEEPS_BOUNDARIES) ? rawNode : new LengthPrefixedNode(rawNode);
        resources.push(node);
        return node;
    }

    /** Returns an unused address for a listener with the given threading mode. */
    public Address freeAddress(final ThreadingMode mode) {
        return configured(mode, SendMode.EACH).loopbackAddress();
    }

    /** Starts a server in this JVM or in the remote JVM, as the configuration specifies. */
    public TckServer startServer(final TckConfig config) {
        if (!config.isRemoteServer()) {
            return startLocalServer(config.serverMode(), SendMode.EACH, false, freeAddress(config.serverMode()));
        }
        Assumptions.assumeTrue(
                guarantees(config.serverMode()).has(Guarantee.CROSSES_PROCESSES),
                "does not declare the guarantee " + Guarantee.CROSSES_PROCESSES.label());
        final TckServer server = remoteJvm.get().serve(config.serverMode());
        resources.push(server);
        traceSources.add(server::trace);
        return server;
    }

    /**
     * Starts a server in this JVM.
     *
     * @param sendsGreeting whether each accepted endpoint sends a short message from {@code onOpen}.
     */
    public LocalTckServer startLocalServer(
            final ThreadingMode mode, final SendMode sendMode, final boolean sendsGreeting, final Address address) {
        final Optional<RunningProcess> process = configured(mode, sendMode)
                .startProcess(address, NodeContext.named("tck-process", errors::add), line -> {});
        process.ifPresent(resources::push);
        final Node node = open("server", mode, sendMode);
        final LocalTckServer server = new LocalTckServer(
                node,
                process.<Address>map(RunningProcess::address).orElse(address),
                process,
                guarantees(mode, sendMode),
                this,
                sendsGreeting);
        resources.push(server);
        traceSources.add(server::trace);
        return server;
    }

    /** Returns whether the server is not Fizeau's, so that it echoes every message and follows no other command. */
    public boolean isClientOnly() {
        return registry.resolve(spec).isClientOnly();
    }

    /** Returns whether each server starts a process, such as a broker. */
    public boolean hasManagedProcess() {
        return registry.resolve(spec).managedProcess().isPresent();
    }

    /** Returns whether the spec selects a group send. */
    GroupSupport groupSupport() {
        return registry.resolve(spec).groupSupport();
    }

    /** Skips the test unless the TCK's handler runs in the server. */
    public void assumeOwnServer() {
        Assumptions.assumeFalse(isClientOnly(), "needs the handler of the server, but the transport is client-only");
    }

    /** Skips the test if the server was already running, so that the test must not stop it. */
    public void assumeStoppableServer() {
        Assumptions.assumeTrue(!isClientOnly() || hasManagedProcess(), "would have to stop a running server");
    }

    /** Returns the number of messages that the handlers of all clients have consumed. */
    long clientDeliveries() {
        return clients.stream().mapToLong(TckClient::deliveries).sum();
    }

    /** Returns the wire protocol that the transport declares. */
    public WireProtocol wireProtocol() {
        return registry.resolve(spec).transport().wireProtocol();
    }

    /**
     * Starts a relay for one client that drops datagrams.
     *
     * @param server the server's host and port.
     * @return the relay's address, to which the client connects.
     */
    public Address startLossyRelay(final Address server) {
        try {
            final LossyRelay relay = new LossyRelay((HostPort) server);
            resources.push(relay);
            newThread(relay).start();
            return relay.address();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens a client. Skips the test if the connection may send only from its callbacks. */
    public TckClient openClient(final ThreadingMode mode, final SendMode sendMode) {
        final Guarantees guarantees = guarantees(mode, sendMode);
        Assumptions.assumeTrue(
                mode == ThreadingMode.CALLER || guarantees.ioModel().allowsConcurrentSend(),
                "with threading=internal and without concurrent sends, only callbacks may send");
        final TckClient client = new TckClient(open("client", mode, sendMode), mode, guarantees, violations, timeoutNs);
        traceSources.add(client::trace);
        clients.add(client);
        return client;
    }

    /** Returns the counters and recent events of both sides, for failure messages. */
    public String trace() {
        final StringBuilder text = new StringBuilder();
        for (final Supplier<String> source : traceSources) {
            try {
                text.append(text.length() == 0 ? "" : "\n").append(source.get());
            } catch (final RuntimeException | AssertionError e) {
                text.append("\ntrace unavailable: ").append(e.getMessage());
            }
        }
        errors.stream()
                .limit(3)
                .forEach(error -> text.append("\nerror handler: ").append(error));
        return text.toString();
    }

    /** Opens a client without batching. */
    public TckClient openClient(final TckConfig config) {
        return openClient(config.clientMode(), SendMode.EACH);
    }

    /**
     * Waits until other threads make a condition true.
     *
     * @param description the awaited event, for the failure message.
     */
    public void awaitCondition(final String description, final BooleanSupplier condition) {
        Await.until(description, timeoutNs, condition, () -> 0, () -> "");
    }

    /** Returns the default timeout of waits. */
    public long timeoutNs() {
        return timeoutNs;
    }

    /** Creates an unstarted daemon thread, which is interrupted when the fixture closes. */
    public Thread newThread(final Runnable task) {
        final Thread thread = new Thread(task, "tck-driver-" + testThreads.size());
        thread.setDaemon(true);
        testThreads.add(thread);
        return thread;
    }

    /** Returns the remote JVM, and starts it if necessary. */
    public RemoteJvm remoteJvm() {
        return remoteJvm.get();
    }

    /** Returns the contract violations of this test. */
    public ContractViolations violations() {
        return violations;
    }

    /** Returns a live list of the errors that the nodes have reported. */
    public List<Throwable> errors() {
        return errors;
    }

    /** Returns a live list of the threads that the nodes have created through their context. */
    public List<Thread> nodeThreads() {
        return nodeThreads;
    }

    /** Returns a live list of the threads that the test has created. */
    public List<Thread> testThreads() {
        return testThreads;
    }

    /** Closes all resources in reverse order and interrupts the test's threads. */
    @Override
    public void close() {
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (final Exception e) {
                violations.report("closing a test resource threw " + e);
            }
        }
        for (final Thread thread : testThreads) {
            thread.interrupt();
        }
    }
}
