package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.CpuTopology;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.pin.ProcessCpus;
import io.fizeau.bench.common.pin.TransportNotes;
import io.fizeau.bench.common.settings.JvmNotes;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.stall.StallLog;
import io.fizeau.bench.common.usage.IdleTimer;
import io.fizeau.bench.common.usage.WaitModel;
import io.fizeau.bench.common.usage.WorkTimer;
import io.fizeau.bench.protocol.EchoCounts;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.HandOff;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.protocol.WorkerPool;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.PortRange;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.AllowedPorts;
import io.fizeau.core.process.RunningProcess;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.OwnerThread;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * A server in this JVM: a listening node with an {@link EchoHandler} and, if the transport is caller-driven, a polling
 * thread. {@link ServerMain} runs it in a separate process.
 */
public final class ServerThread implements BenchmarkServer {
    private static final int POLL_LIMIT = 256;
    /**
     * A single connection needs no fairness, so one poll may deliver all messages of a socket read. Undelivered
     * messages would have to be buffered.
     */
    private static final int SINGLE_CONNECTION_POLL_LIMIT = 32 << 10;

    private static final int POLLS_PER_NODE_POLL = 1024;
    private static final int WARM_UP_POLLS_PER_NODE_POLL = 8;
    /** A few milliseconds' worth of minimum-size messages. The node must be polled at least every 100 ms. */
    private static final int MESSAGES_PER_NODE_POLL = 256 << 10;

    /** The simulated service time after which the node is polled, so that a backlog does not starve its timers. */
    private static final long SERVICE_NS_PER_NODE_POLL = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SEND_RETRY_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final ServerSettings settings;
    private final ProcessCpus cpus;
    private final IdleMode idleMode;
    private final int messagesPerNodePoll;
    private final PinnedThreads threads;
    private final boolean isBlocking;
    private final boolean isPolledPerConnection;
    private final boolean supportsConcurrentSend;
    private final ErrorHandler errorHandler;
    private final Consumer<String> fatalErrorHandler;
    private final AtomicLong errorCount = new AtomicLong();
    private final Node node;
    private final Optional<RunningProcess> process;
    private final Listener listener;
    private final Optional<WorkerPool> pool;
    private final @Nullable HandOff handOff;
    private final EchoHandler echoHandler;
    private final OwnerThread poller;
    private final boolean isConfined;
    private final IdleMode transportIdleMode;
    private final ServerCosts costs;

    private final ConfiguredTransport transport;
    private final WaitModel waitModel;

    private volatile StallDetector stallDetector = StallDetector.DISABLED; // written by the poller
    private volatile @Nullable Thread pollingThread; // written by the poller
    private volatile int pollsPerNodePoll = POLLS_PER_NODE_POLL; // written by the controlling thread
    private volatile boolean isSleeping; // written by the controlling thread
    private volatile boolean awaitsClient; // written by the controlling thread
    private volatile String firstError = "";
    private volatile boolean isRunning = true;
    private volatile boolean isDraining;
    private volatile boolean isDrained; // written by the draining thread

    /**
     * Opens a node and starts serving on the given address, as the only work of this process.
     *
     * @param errorHandler receives errors and rejected peers on any thread; must not block for long.
     * @param fatalErrorHandler receives the cause of a fatal error, possibly more than once and on any thread; must not block.
     * @throws TransportException if the transport is unavailable or the address cannot be bound.
     */
    public ServerThread(
            final ConfiguredTransport transport,
            final Address bindAddress,
            final ServerSettings settings,
            final ErrorHandler errorHandler,
            final Consumer<String> fatalErrorHandler) {
        this(transport, bindAddress, settings, errorHandler, fatalErrorHandler, true);
    }

    private ServerThread(
            final ConfiguredTransport transport,
            final Address bindAddress,
            final ServerSettings settings,
            final ErrorHandler errorHandler,
            final Consumer<String> fatalErrorHandler,
            final boolean ownsProcess) {
        this.transport = transport;
        this.waitModel = WaitModel.ofServer(transport);
        final boolean usesInternalThreads = !waitModel.isCallerDriven();
        this.cpus = settings.cpus(transport);
        this.idleMode =
                ServerSettings.requestedIdleMode(transport, waitModel).orElse(settings.effectiveIdleMode(waitModel));
        final CpuSet servingCpus = CpuSet.of(cpus.cpu(), cpus.allowedCpus());
        this.settings = settings;
        this.errorHandler = errorHandler;
        this.fatalErrorHandler = fatalErrorHandler;
        this.transportIdleMode = transport.settings().get(CommonOptions.IDLE);
        this.threads = cpus.newThreads("server", usesInternalThreads);
        this.costs = new ServerCosts(waitModel, threads, ownsProcess);
        this.isBlocking = waitModel.blocks();
        this.supportsConcurrentSend = transport.guarantees().ioModel().allowsConcurrentSend();
        this.isPolledPerConnection =
                !usesInternalThreads && transport.guarantees().ioModel().isThreadPerConnection();
        final ServiceTime serviceTime = ServiceTime.parse(settings.serviceTime());
        this.messagesPerNodePoll = settings.workers() > 0
                ? MESSAGES_PER_NODE_POLL
                : (int) Math.min(MESSAGES_PER_NODE_POLL, Math.ceil(SERVICE_NS_PER_NODE_POLL / serviceTime.meanNs()));
        final boolean deliversOnOtherThreads = usesInternalThreads || isPolledPerConnection;
        this.pool = settings.workers() == 0
                ? Optional.empty()
                : Optional.of(new WorkerPool(settings.workers(), task -> threads.newThread(task, cpus.poolCpus())));
        this.handOff = pool.map(
                        workers -> new HandOff(workers, transport.guarantees(), deliversOnOtherThreads, this::wakeUp))
                .orElse(null);
        this.echoHandler = new EchoHandler(
                deliversOnOtherThreads,
                serviceTime,
                transport.guarantees().has(Guarantee.KEEPS_BOUNDARIES),
                Optional.ofNullable(handOff));
        echoHandler.setPauseListener(costs::setPaused);
        this.isConfined = transport.guarantees().ioModel().isThreadConfined();
        this.poller = new OwnerThread(
                task -> threads.newThread(task, servingCpus, transport.transport()::newEventLoopThread));
        final ConnectionHandler handler = isPolledPerConnection ? withThreadPerConnection(echoHandler) : echoHandler;
        final PortRange ports = AllowedPorts.range();
        this.process = ports.listen(
                bindAddress,
                free -> transport.startProcess(
                        free,
                        new NodeContext("server", threads, this::onProcessExit),
                        line -> ServerControlProtocol.log(ServerControlProtocol.PROCESS_OUTPUT + line)));
        try {
            this.node = callAsOwner(() -> transport.open(new NodeContext("server", threads, this::onError)));
        } catch (final RuntimeException | Error e) {
            pool.ifPresent(WorkerPool::close);
            poller.close();
            process.ifPresent(RunningProcess::close);
            throw e;
        }
        try {
            final Address address =
                    process.<Address>map(RunningProcess::address).orElse(bindAddress);
            this.listener = ports.listen(address, free -> callAsOwner(() -> node.listen(free, handler)));
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
        echoHandler.setGroupFactory(() -> node.openGroup(listener.address()));
        if (!usesInternalThreads) {
            poller.execute(this::serve);
        } else if (handOff != null) {
            poller.execute(() -> retrySends(handOff));
        }
    }

    private void wakeUp() {
        node.wakeUp();
        LockSupport.unpark(pollingThread);
    }

    /** Sends the responses of workers that met back pressure, because the transport's own threads cannot. */
    private void retrySends(final HandOff responses) {
        pollingThread = Thread.currentThread();
        while (isRunning) {
            responses.sendFinished();
            LockSupport.parkNanos(responses.hasUnsent() ? SEND_RETRY_NS : TimeUnit.SECONDS.toNanos(1));
        }
    }

    /** Runs an action on the polling thread if the node is confined to it. That thread must not be serving. */
    private <T> T callAsOwner(final Supplier<T> action) {
        return isConfined ? poller.call(action) : action.get();
    }

    /**
     * Opens a node and starts serving on the given address, in the process of a client.
     *
     * @return the running server, which the caller closes.
     * @throws TransportException if the transport is unavailable or the address cannot be bound.
     */
    public static ServerThread start(
            final ConfiguredTransport transport, final Address bindAddress, final ServerSettings settings) {
        return new ServerThread(transport, bindAddress, settings, error -> {}, reason -> {}, false);
    }

    @Override
    public Address address() {
        return listener.address();
    }

    @Override
    public OptionalLong pid() {
        return OptionalLong.of(ProcessHandle.current().pid());
    }

    @Override
    public Optional<ServerStatistics> statistics() {
        final EchoCounts counts = echoHandler.counts();
        final ServerStatistics statistics = costs.statistics(
                counts.messages(),
                counts.bytes(),
                counts.corrupt(),
                errorCount.get() + listener.rejectedCount() + listener.droppedCount());
        return Optional.of(pool.map(workers -> statistics.withUsage(workers.addTo(statistics.usage())))
                .orElse(statistics));
    }

    @Override
    public void setPollMode(final PollMode mode) {
        if (mode == PollMode.COLD_START) {
            ServerRehearsal.run();
        }
        awaitsClient = mode == PollMode.COLD_START;
        pollsPerNodePoll =
                mode == PollMode.MEASUREMENT || awaitsClient ? POLLS_PER_NODE_POLL : WARM_UP_POLLS_PER_NODE_POLL;
        isSleeping = mode == PollMode.SLEEP;
        stallDetector.setWarmingUp(mode == PollMode.WARM_UP);
        echoHandler.setWarmingUp(mode == PollMode.WARM_UP);
    }

    @Override
    public Optional<StallLog> drainStalls() {
        return stallDetector.drain();
    }

    @Override
    public Map<Note, String> notes() {
        final Map<Note, String> notes = JvmNotes.of(ForkSide.SERVER);
        notes.put(Notes.SERVER_TRANSPORT, transport.spec().text());
        notes.put(Notes.CPU.server(), CpuPlacement.text(cpus.cpu(), threads.pinningError()));
        if (cpus.cpu().isPresent()
                && cpus.workerCpus().size() > 1
                && (!waitModel.isCallerDriven() || isPolledPerConnection)) {
            notes.put(Notes.SERVER_WORKER_CPUS, cpus.workerCpus().toString());
        }
        if (settings.sharedCpus().isEmpty()) {
            final CpuSet ownCpus = settings.ownCpus();
            notes.put(Notes.SERVER_ALLOWED_CPUS, ownCpus.toString());
            notes.put(
                    Notes.SERVER_USABLE_CORES,
                    Integer.toString(CpuTopology.ofThisHost().coreCount(ownCpus)));
        }
        notes.put(Notes.THREADING.server(), listener.threadingMode().name().toLowerCase(Locale.ROOT));
        notes.put(Notes.WAITS.server(), waitStrategyName());
        process.ifPresent(running -> notes.put(Notes.PROCESS_VERSION, running.version()));
        notes.putAll(TransportNotes.of(ForkSide.SERVER, transport, threads));
        return notes;
    }

    @Override
    public boolean isAlive() {
        return isRunning;
    }

    @Override
    public String serverError() {
        return firstError.isEmpty() ? "" : "the server reported: " + firstError;
    }

    /**
     * Stops accepting clients and delivers the pending responses. Call before {@link #close()} if clients are still
     * connected.
     *
     * @param timeout the maximum time to wait for clients that do not read.
     */
    public void drain(final Duration timeout) {
        if (!isConfined) {
            listener.close();
        }
        isDraining = true;
        final long startNs = System.nanoTime();
        while (isRunning && !isDrained && System.nanoTime() - startNs < timeout.toNanos()) {
            if (!waitModel.isCallerDriven()) {
                isDrained = !supportsConcurrentSend || echoHandler.shutdownOutput();
            }
            LockSupport.parkNanos(PARK_NS);
        }
    }

    @Override
    public void close() {
        isRunning = false;
        LockSupport.unpark(pollingThread);
        pool.ifPresent(WorkerPool::close);
        if (isConfined) {
            poller.run(node::close);
        } else {
            node.close();
        }
        poller.close();
        costs.close();
        process.ifPresent(RunningProcess::close);
    }

    private String waitStrategyName() {
        return transport.isClientOnly()
                ? "unknown"
                : waitModel.label(waitModel.isCallerDriven() ? idleMode : transportIdleMode);
    }

    private void onError(final Throwable error) {
        errorHandler.onError(error);
        if (!(error instanceof TransportException transportError)
                || transportError.recoveryAction() != RecoveryAction.CONTINUE) {
            errorCount.incrementAndGet(); // otherwise the listener has already counted the error
        }
        if (firstError.isEmpty()) {
            firstError = TransportException.messageOf(error);
        }
        if (Watchdog.isHeapExhausted(error)
                || (error instanceof TransportException && Watchdog.isHeapExhausted(error.getCause()))) {
            // After heap exhaustion, other threads and the JVM's signal handling may be broken.
            fail(error);
        }
    }

    private void onProcessExit(final Throwable error) {
        firstError = TransportException.messageOf(error); // it explains the errors of the node that came before
        onError(error);
        fail(error);
    }

    private void fail(final Throwable error) {
        isRunning = false;
        fatalErrorHandler.accept(TransportException.messageOf(error));
    }

    private void serve() {
        pollingThread = Thread.currentThread();
        final IdleStrategy idleStrategy = idleMode.newStrategy();
        // A server without clients sleeps to free its CPU. The idle timeout keeps it awake between frequent short
        // connections.
        final IdleStrategy sleepStrategy = IdleMode.SLEEP.newStrategy();
        final IdleTimer idleTimer = IdleTimer.ofCurrentThread();
        final WorkTimer workTimer = WorkTimer.ofCurrentThread();
        final IntSupplier fanOutPoll = this::pollOrFlush;
        final IdleDetector idleDetector = new IdleDetector(System::nanoTime);
        final PollCounter counter = costs.newPollCounter();
        final boolean isSpinning = idleMode == IdleMode.SPIN && !isBlocking && !isPolledPerConnection;
        try (StallDetector detector = isSpinning ? StallDetector.open() : StallDetector.DISABLED) {
            stallDetector = detector;
            echoHandler.setStallDetector(detector);
            while (isRunning) {
                final boolean isFanOut = echoHandler.hasPublisher();
                final Connection soleConnection =
                        isBlocking || isFanOut || handOff != null ? null : echoHandler.onlyConnection();
                if (soleConnection != null) {
                    pollSingleConnection(soleConnection, idleStrategy, counter);
                }
                final int limit = Math.min(
                        messagesPerNodePoll,
                        isBlocking && echoHandler.openCount() == 1 ? SINGLE_CONNECTION_POLL_LIMIT : POLL_LIMIT);
                final int workCount = (isFanOut ? workTimer.poll(fanOutPoll) : node.poll(limit))
                        + (handOff == null ? 0 : handOff.sendFinished());
                if (!isBlocking) {
                    idleTimer.onPoll(workCount);
                }
                if (soleConnection == null && !isBlocking) {
                    counter.add(1, workCount == 0 ? 0 : 1);
                }
                if ((workCount == 0 || isBlocking)
                        && echoHandler.flush() > 0
                        && handOff != null
                        && handOff.hasUnsent()) {
                    node.wakeUp(); // no event may follow the flush that has made room
                }
                if (isDraining) {
                    if (isConfined) {
                        listener.close();
                    }
                    isDrained = echoHandler.shutdownOutput();
                }
                final boolean hasClients = workCount > 0 || echoHandler.openCount() > 0 || awaitsClient;
                if (hasClients) {
                    idleDetector.reset();
                }
                if (isSleeping) {
                    LockSupport.parkNanos(PARK_NS);
                }
                (!hasClients && idleDetector.hasExpired() ? sleepStrategy : idleStrategy).idle(workCount);
            }
        } catch (final RuntimeException | Error e) {
            onError(e);
            fail(e);
        }
    }

    /** A transport that batches does its work in the flush. */
    private int pollOrFlush() {
        final int workCount = node.poll(POLL_LIMIT);
        return workCount > 0 ? workCount : echoHandler.flush();
    }

    /**
     * Runs the hot loop for a single client. It only polls and idles, because any other work adds to the round-trip
     * time.
     */
    private void pollSingleConnection(
            final Connection soleConnection, final IdleStrategy idleStrategy, final PollCounter counter) {
        int messageCount = 0;
        int pollCount = 0;
        int emptyPollCount = 0;
        final StallDetector detector = stallDetector;
        final IdleTimer idleTimer = IdleTimer.ofCurrentThread();
        final int maxPolls = pollsPerNodePoll;
        final int pollLimit = Math.min(messagesPerNodePoll, SINGLE_CONNECTION_POLL_LIMIT);
        for (; pollCount < maxPolls && messageCount < messagesPerNodePoll; pollCount++) {
            final int workCount = soleConnection.poll(pollLimit);
            messageCount += workCount;
            idleTimer.onPoll(workCount);
            if (workCount == 0) {
                // This bookkeeping is on the idle path only.
                emptyPollCount++;
                detector.onPoll();
                echoHandler.flush();
                if (soleConnection.state() != ConnectionState.OPEN) {
                    pollCount++;
                    break; // the next connection may be waiting to be accepted by the node's poll
                }
            }
            idleStrategy.idle(workCount);
        }
        counter.add(pollCount, pollCount - emptyPollCount);
    }

    /** Wraps the handler so that it starts a polling thread for each connection. */
    private ConnectionHandler withThreadPerConnection(final EchoHandler delegate) {
        return new ConnectionHandler() {
            @Override
            public Delivery onMessage(
                    final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
                return delegate.onMessage(connection, buffer, offset, length);
            }

            @Override
            public void onOpen(final Connection connection) {
                delegate.onOpen(connection);
                threads.newThread(() -> pollUntilClosed(connection), cpus.workerCpus())
                        .start();
            }

            @Override
            public void onClosed(final Connection connection, final CloseReason reason) {
                delegate.onClosed(connection, reason);
            }
        };
    }

    private void pollUntilClosed(final Connection connection) {
        final IdleStrategy idleStrategy = isBlocking ? NoOpIdleStrategy.INSTANCE : idleMode.newStrategy();
        final PollCounter counter = costs.newPollCounter();
        while (isRunning && connection.state() != ConnectionState.CLOSED) {
            final int workCount = connection.poll(POLL_LIMIT);
            if (!isBlocking) {
                counter.add(1, workCount == 0 ? 0 : 1);
            }
            idleStrategy.idle(workCount);
        }
        costs.retire(counter);
    }
}
