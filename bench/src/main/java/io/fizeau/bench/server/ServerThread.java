package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.DriverCpus;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.pin.TransportNotes;
import io.fizeau.bench.common.settings.JvmNotes;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.stall.StallLog;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.EchoHandler.EchoCounts;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.server.ServerStatistics.PollCounter;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.settings.Idle;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * A server in this JVM: a node that listens, with a {@link EchoHandler}, and, where the caller drives, the thread that polls it. All
 * that a server process has beside it is its {@link ServerMain}.
 */
public final class ServerThread implements Server {
    private static final int POLL_LIMIT = 256;
    /** With nobody else to be fair to, all that one read brings is taken at once: what is left over would have to be kept aside. */
    private static final int ALONE_POLL_LIMIT = 16 << 10;

    private static final int POLLS_PER_NODE_POLL = 1024;
    private static final int WARM_UP_POLLS_PER_NODE_POLL = 8;
    /** Some milliseconds of the shortest messages: the node has to be polled at least every 100 ms. */
    private static final int MESSAGES_PER_NODE_POLL = 256 << 10;

    private static final long DRAIN_PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long STOP_MS = TimeUnit.SECONDS.toMillis(5);

    private final ServerSettings settings;
    private final PinnedThreads threads;
    private final boolean isBlocking;
    private final boolean isPolledPerConnection;
    private final boolean isSentConcurrently;
    private final ErrorHandler told;
    private final Consumer<String> failed;
    private final AtomicLong errors = new AtomicLong();
    private final Node node;
    private final Listener listener;
    private final EchoHandler responder;
    private final @Nullable Thread poller;
    private final Idle transportIdle;
    private final ServerCosts costs;

    private final ConfiguredTransport transport;
    private final Driving driving;

    private volatile StallDetector stalls = StallDetector.DISABLED; // written by the poller
    private volatile int pollsPerNodePoll = POLLS_PER_NODE_POLL; // written by the controlling thread
    private volatile String firstError = "";
    private volatile boolean isRunning = true;
    private volatile boolean isDraining;
    private volatile boolean isDrained; // by the thread that drains

    /**
     * Opens a node, listens and serves.
     *
     * @param transport what to serve over.
     * @param bind where to listen.
     * @param settings how to run.
     * @param told is told each error too, and whoever was refused, by any thread; must not block for long.
     * @param failed is told why the server cannot go on, maybe more than once and by any thread; must not block.
     * @throws TransportException if the transport cannot run here or the address cannot be had.
     */
    public ServerThread(
            final ConfiguredTransport transport,
            final Address bind,
            final ServerSettings settings,
            final ErrorHandler told,
            final Consumer<String> failed) {
        this.transport = transport;
        this.driving = transport.driving().forListening(transport.settings().get(CommonOptions.DRIVING));
        final boolean isOwn = driving == Driving.OWN;
        final CpuSet serving = CpuSet.of(settings.cpu(), settings.allowed());
        this.settings = settings;
        this.told = told;
        this.failed = failed;
        this.transportIdle = transport.settings().get(CommonOptions.IDLE);
        this.threads = new PinnedThreads(
                "server",
                isOwn ? serving : settings.allowed(),
                new DriverCpus(settings.spareCpus(), settings.allowed()));
        this.costs = new ServerCosts(threads);
        this.isBlocking = transport.guarantees().has(Guarantee.BLOCKING_DELIVERY);
        this.isSentConcurrently = transport.guarantees().has(Guarantee.CONCURRENT_SEND);
        this.isPolledPerConnection = !isOwn && transport.guarantees().has(Guarantee.POLLED_PER_CONNECTION);
        this.responder = new EchoHandler(
                isOwn || isPolledPerConnection,
                ServiceTime.parse(settings.service()),
                transport.guarantees().has(Guarantee.KEEPS_BOUNDARIES));
        responder.onPause(this::setPaused);
        this.node = transport.open(new NodeContext("server", threads, this::onError));
        try {
            this.listener = node.listen(bind, isPolledPerConnection ? pollingItself(responder, serving) : responder);
        } catch (final RuntimeException | Error e) {
            node.close();
            throw e;
        }
        this.poller = isOwn ? null : threads.newThread(this::serve, serving);
        if (poller != null) {
            poller.start();
        }
    }

    /**
     * Opens a node, listens and serves.
     *
     * @param transport what to serve over.
     * @param bind where to listen.
     * @param settings how to run.
     * @return the running server, which the caller closes.
     * @throws TransportException if the transport cannot run here or the address cannot be had.
     */
    public static ServerThread start(
            final ConfiguredTransport transport, final Address bind, final ServerSettings settings) {
        return new ServerThread(transport, bind, settings, error -> {}, why -> {});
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
        final EchoCounts counts = responder.counts();
        return Optional.of(costs.statistics(
                counts.messages(),
                counts.bytes(),
                counts.wrong(),
                errors.get() + listener.rejectedCount() + listener.droppedCount()));
    }

    private void setPaused(final boolean isPaused) {
        if (costs.isPaused() != isPaused) {
            // The detector allocates, so it runs while the counters are paused.
            costs.setPaused(true);
            stalls.setPaused(isPaused);
            costs.setPaused(isPaused);
        }
    }

    @Override
    public void setWarmingUp(final boolean isWarmingUp) {
        pollsPerNodePoll = isWarmingUp ? WARM_UP_POLLS_PER_NODE_POLL : POLLS_PER_NODE_POLL;
    }

    @Override
    public Optional<StallLog> drainStalls() {
        return stalls.drain();
    }

    @Override
    public Map<String, String> notes() {
        final Map<String, String> notes = JvmNotes.of("server");
        notes.put("serverTransport", transport.spec().text());
        notes.put("serverCpu", CpuPlacement.text(settings.cpu(), threads.pinTrouble()));
        notes.put("serverDriving", listener.driving().name().toLowerCase(Locale.ROOT));
        notes.put("serverWaits", waits());
        notes.putAll(TransportNotes.of("server", transport, threads));
        return notes;
    }

    @Override
    public boolean isAlive() {
        return isRunning;
    }

    @Override
    public String diagnosis() {
        return firstError.isEmpty() ? "" : "the server reported: " + firstError;
    }

    /**
     * Accepts no more clients, and delivers the answers given so far: to be called before {@link #close()} where clients still run.
     *
     * @param timeout how long to wait for clients that do not read.
     */
    public void drain(final Duration timeout) {
        listener.close();
        isDraining = true;
        final long startNs = System.nanoTime();
        while (isRunning && !isDrained && System.nanoTime() - startNs < timeout.toNanos()) {
            if (poller == null) {
                isDrained = !isSentConcurrently || responder.shutdownOutput();
            }
            LockSupport.parkNanos(DRAIN_PARK_NS);
        }
    }

    @Override
    public void close() {
        isRunning = false;
        node.close();
        if (poller != null) {
            try {
                poller.join(STOP_MS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private String waits() {
        if (isBlocking) {
            return "blocks";
        }
        return (poller == null ? transportIdle : settings.idle()).name().toLowerCase(Locale.ROOT);
    }

    private void onError(final Throwable error) {
        told.onError(error);
        if (!(error instanceof TransportException known) || known.nextStep() != TransportException.NextStep.GO_ON) {
            errors.incrementAndGet(); // else the listener has counted it
        }
        if (firstError.isEmpty()) {
            firstError = TransportException.textOf(error);
        }
        if (Watchdog.isHeapExhausted(error)
                || (error instanceof TransportException && Watchdog.isHeapExhausted(error.getCause()))) {
            // Whatever needed memory at that moment may be broken: other threads, or how the JVM answers signals.
            fail(error);
        }
    }

    private void fail(final Throwable error) {
        isRunning = false;
        failed.accept(TransportException.textOf(error));
    }

    private void serve() {
        final IdleStrategy idle = settings.idle().newStrategy();
        // A server that waits for its first client, or whose last one is long gone, should not take a processor from
        // others. One that is asked for a new connection all the time must not sleep in between.
        final IdleStrategy deserted = Idle.SLEEP.newStrategy();
        final IdleDetector solitude = new IdleDetector(System::nanoTime);
        final PollCounter counter = costs.newPollCounter();
        final boolean isSpinning = settings.idle() == Idle.SPIN && !isBlocking && !isPolledPerConnection;
        try (StallDetector detector = isSpinning ? StallDetector.open() : StallDetector.DISABLED) {
            stalls = detector;
            responder.emitHeartbeats(detector);
            while (isRunning) {
                final Connection only = isBlocking ? null : responder.onlyConnection();
                if (only != null) {
                    pollAlone(only, idle, counter);
                }
                final int work = node.poll(POLL_LIMIT);
                if (only == null && !isBlocking) {
                    counter.add(1, work == 0 ? 0 : 1);
                }
                if (work == 0 || isBlocking) {
                    responder.flush();
                }
                if (isDraining) {
                    isDrained = responder.shutdownOutput();
                }
                final boolean isAnyoneThere = work > 0 || responder.openCount() > 0;
                if (isAnyoneThere) {
                    solitude.end();
                }
                (!isAnyoneThere && solitude.isLong() ? deserted : idle).idle(work);
            }
        } catch (final RuntimeException | Error e) {
            onError(e);
            fail(e);
        }
    }

    /** The hot loop for one client: between two polls nothing but the idling, which every nanosecond of a short round trip shows. */
    private void pollAlone(final Connection only, final IdleStrategy idle, final PollCounter counter) {
        int messages = 0;
        int polls = 0;
        int useless = 0;
        final StallDetector detector = stalls;
        final int maxPolls = pollsPerNodePoll;
        for (; polls < maxPolls && messages < MESSAGES_PER_NODE_POLL; polls++) {
            final int count = only.poll(ALONE_POLL_LIMIT);
            messages += count;
            if (count == 0) {
                // Only the way of who has nothing to do is longer by it.
                useless++;
                detector.onPoll();
                responder.flush();
                if (only.state() != ConnectionState.OPEN) {
                    polls++;
                    break; // the next one may be waiting for the node's poll
                }
            }
            idle.idle(count);
        }
        counter.add(polls, polls - useless);
    }

    /** For transports whose connections are each polled by a thread of their own, which this handler starts. */
    private ConnectionHandler pollingItself(final EchoHandler inner, final CpuSet cpus) {
        return new ConnectionHandler() {
            @Override
            public Delivery onMessage(
                    final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
                return inner.onMessage(connection, buffer, offset, length);
            }

            @Override
            public void onOpen(final Connection connection) {
                inner.onOpen(connection);
                threads.newThread(() -> pollUntilClosed(connection), cpus).start();
            }

            @Override
            public void onClosed(final Connection connection, final CloseReason reason) {
                inner.onClosed(connection, reason);
            }
        };
    }

    private void pollUntilClosed(final Connection connection) {
        final IdleStrategy idle =
                isBlocking ? NoOpIdleStrategy.INSTANCE : settings.idle().newStrategy();
        final PollCounter counter = costs.newPollCounter();
        while (isRunning && connection.state() != ConnectionState.CLOSED) {
            final int count = connection.poll(POLL_LIMIT);
            if (!isBlocking) {
                counter.add(1, count == 0 ? 0 : 1);
            }
            idle.idle(count);
        }
        costs.retire(counter);
    }
}
