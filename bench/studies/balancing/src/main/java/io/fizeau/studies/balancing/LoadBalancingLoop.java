package io.fizeau.studies.balancing;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.SendSchedule;
import io.fizeau.bench.protocol.DeliveryCounts;
import io.fizeau.bench.protocol.SequenceTracker;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.run.Note;
import io.fizeau.transports.link.LinkClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * An open loop that sends requests to simulated servers over a real transport. Not thread-safe.
 *
 * <p>{@link LoadBalancer} routes the requests, and {@link SimulatedServers} respond.
 */
final class LoadBalancingLoop implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_UNFLUSHED_REQUESTS = 16;
    private static final String NAME = "balancing";

    private final LoadBalancingSettings settings;
    private final ServerPool servers;
    private final Node node;
    private final NodePoller poller;
    private final IdleStrategy idleStrategy;
    private final ServerChannels channels;
    private final LoadBalancer balancer; // guarded by this
    private final SendSchedule schedule;
    private final Guarantees guarantees;
    private final ResponseHandler[] handlers;
    private final long transientDelayNs;
    private final LatencyRecorder clientLag = LatencyRecorder.withoutEpisodes();
    private Consumer<ForkFinding> findingListener = finding -> {};
    private long previousOffsetNs;
    private int phase;
    private long startNs;
    private long sequence;
    private @Nullable ClientCache cache;
    private int unflushedRequests;
    private double scheduleLagNs;
    private double utilization;

    /**
     * Starts the servers and connects to each.
     *
     * @param threadFactory creates the server threads and any client threads that the transport needs.
     * @param errorHandler receives errors from client and servers.
     * @throws TransportException if the transport or the settings are unsuitable.
     */
    LoadBalancingLoop(
            final ConfiguredTransport transport,
            final LoadBalancingSettings settings,
            final ThreadFactory threadFactory,
            final ErrorHandler errorHandler) {
        NodePoller.requireSupported(transport);
        final int serverCount = settings.serverCount();
        this.settings = settings;
        this.transientDelayNs = QueueTimes.of(settings).transientDelayNs();
        this.guarantees = transport.guarantees();
        this.handlers = new ResponseHandler[serverCount];
        this.channels = new ServerChannels(serverCount, settings.messageBytes());
        this.balancer = new LoadBalancer(
                settings.newSelectors(), serverCount, settings.maxStalenessNs(), new ChannelDispatcher());
        this.schedule = Arrivals.parse("poisson", settings.ratePerSecond(), settings.seed())
                .newSchedule();
        final Optional<LinkClient> linkClient = LinkClient.currentMultiHost();
        this.servers = linkClient.isPresent()
                ? new RemoteServerPool(linkClient.get(), transport, settings.slowdowns(), settings.messageBytes())
                : new SimulatedServers(
                        transport,
                        transport::loopbackAddress,
                        settings.slowdowns(),
                        settings.messageBytes(),
                        new NodeContext(NAME + "-servers", threadFactory, errorHandler),
                        threadFactory);
        try {
            this.node = transport.open(new NodeContext(NAME, threadFactory, errorHandler));
        } catch (final RuntimeException | Error e) {
            servers.close();
            throw e;
        }
        this.poller = new NodePoller(transport, node, threadFactory, false);
        this.idleStrategy = poller.idleMode().newStrategy();
        try {
            for (int i = 0; i < serverCount; i++) {
                connect(i);
            }
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private void connect(final int server) {
        final Address address = servers.address(server);
        handlers[server] = new ResponseHandler(server);
        final Connection connection = node.connect(address, handlers[server]);
        channels.bind(server, connection);
        Connections.awaitOpen(node, connection, TIMEOUT);
        poller.onOpen(connection);
    }

    /** Sets the cache that subsequent requests look up first. */
    void setCache(final ClientCache newCache) {
        cache = newCache;
    }

    /** Sets the listener that gets a delivery fault or an overload, before the loop fails for it. */
    void setFindingListener(final Consumer<ForkFinding> listener) {
        findingListener = listener;
    }

    /**
     * Restarts the schedule and reconnects to killed servers.
     *
     * @param leadInNs the time in which requests only fill the queues, and are not recorded.
     */
    void begin(final long leadInNs) {
        for (int i = 0; i < settings.serverCount(); i++) {
            if (channels.connection(i).state() == ConnectionState.CLOSED) {
                connect(i);
                synchronized (this) {
                    balancer.onUp(i);
                }
            }
        }
        clientLag.reset();
        previousOffsetNs = 0;
        schedule.restart(phase++);
        startNs = System.nanoTime();
        synchronized (this) {
            balancer.recordFrom(startNs + leadInNs);
        }
    }

    /** Sends the next request at its intended send time and returns its sequence number. */
    long sendNext() {
        final long offsetNs = schedule.nextOffsetNs();
        final long intervalNs = offsetNs - previousOffsetNs;
        previousOffsetNs = offsetNs;
        final long intendedNs = startNs + offsetNs;
        long nowNs = System.nanoTime();
        while (nowNs < intendedNs) {
            doWork(nowNs);
            nowNs = System.nanoTime();
        }
        clientLag.record(nowNs - intendedNs);
        final long random = SplitMix64.mix(settings.seed() + ++sequence);
        final int key = cache == null ? 0 : cache.nextKey();
        synchronized (this) {
            if (cache != null && cache.lookUp(key, intervalNs)) {
                balancer.recordCacheHit(intendedNs, System.nanoTime());
                return sequence;
            }
            if (balancer.isFull()) {
                throw saturated("the backlog exceeds what the client can track");
            }
            final long requestId = balancer.sendRequest(
                    (int) Math.floorMod(random, (long) settings.clientCount()),
                    intendedNs,
                    settings.serviceTime().serviceTimeNs(random),
                    settings.serviceTime().serviceTimeNs(random + 1),
                    nowNs);
            if (requestId == LoadBalancer.NO_SERVER) {
                throw new TransportException(
                        RecoveryAction.FAIL_BENCHMARK,
                        "no server is left: all " + settings.serverCount() + " have closed their connections");
            }
            if (cache != null) {
                cache.onRequest(requestId, key);
            }
        }
        // Batch requests while behind schedule.
        if (++unflushedRequests >= MAX_UNFLUSHED_REQUESTS) {
            doWork(nowNs);
        }
        return sequence;
    }

    private void doWork(final long nowNs) {
        unflushedRequests = 0;
        synchronized (this) {
            balancer.sendExpiredDuplicates(nowNs);
        }
        final int sentCount = channels.send();
        idleStrategy.idle(poller.poll() + sentCount);
    }

    /** Kills a server. The client detects this when its connection closes. */
    void kill(final int server) {
        servers.kill(server);
    }

    /**
     * Waits for outstanding responses.
     *
     * @return the results since the previous call.
     * @throws TransportException if responses do not arrive before the timeout, or the transport has violated a guarantee.
     */
    BalancingResult finish() {
        final long drainStartNs = System.nanoTime();
        while (hasOutstandingRequests()) {
            final long nowNs = System.nanoTime();
            doWork(nowNs);
            if (nowNs - drainStartNs > TIMEOUT.toNanos() + transientDelayNs) {
                checkDelivery();
                throw saturated("requests are still outstanding " + TimeUnit.NANOSECONDS.toSeconds(nowNs - drainStartNs)
                        + " s after the last was sent");
            }
        }
        scheduleLagNs = servers.scheduleLagNs();
        final double capacityNs = (double) (System.nanoTime() - startNs) * settings.serverCount();
        checkDelivery();
        synchronized (this) {
            final BalancingResult result = balancer.drainResults(transientDelayNs);
            utilization = result.workNs() / capacityNs;
            return result;
        }
    }

    private TransportException saturated(final String evidence) {
        final String text = evidence + ": " + settings.policy() + " overloads a server, so choose a lower load";
        findingListener.accept(new ForkFinding(ForkFinding.SATURATED, ForkImpact.DISTORTION, "saturated", text));
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, text);
    }

    /** Returns the client's schedule lag in the last phase. */
    LatencyDistribution drainClientLag() {
        return clientLag.drain();
    }

    /** Checks both directions of each open connection. Sequence numbers are per connection, so a hedged request is no duplicate. */
    private void checkDelivery() {
        for (final ResponseHandler handler : handlers) {
            final long endNs = System.nanoTime() + TIMEOUT.toNanos();
            DeliveryCounts counts = handler.queryDelivery();
            while (counts.isPending(guarantees) && System.nanoTime() - endNs < 0) {
                counts = handler.queryDelivery();
            }
            counts.violation(guarantees).ifPresent(violation -> {
                findingListener.accept(ForkFinding.deliveryFault(violation));
                throw new TransportException(RecoveryAction.FAIL_BENCHMARK, violation);
            });
        }
    }

    private synchronized boolean hasOutstandingRequests() {
        return balancer.hasOutstandingRequests();
    }

    /** Returns the server utilization, including duplicates, in the phase that the last {@link #finish()} ended. */
    double utilization() {
        return utilization;
    }

    /** Returns the p99 schedule lag of the servers' responses in the phase that the last {@link #finish()} ended. */
    double scheduleLagNs() {
        return scheduleLagNs;
    }

    /** Returns the metadata of the servers' JVM and transport. Blocks if they run on another host. */
    Map<Note, String> serverNotes() {
        return servers.notes();
    }

    @Override
    public void close() {
        poller.close();
        node.close();
        servers.close();
    }

    /** Queues the balancer's messages for sending. */
    private final class ChannelDispatcher implements RequestDispatcher {
        @Override
        public void send(final int server, final long attemptId, final boolean isTied, final long serviceNs) {
            channels.enqueue(
                    server, isTied ? ServerChannels.TIED_REQUEST : ServerChannels.REQUEST, attemptId, serviceNs);
        }

        @Override
        public void cancel(final int server, final long attemptId) {
            channels.enqueue(server, ServerChannels.CANCEL, attemptId, 0);
        }

        @Override
        public void onCompleted(final long requestId) {
            if (cache != null) {
                cache.onResponse(requestId);
            }
        }
    }

    /** Handles the messages from one server. */
    private final class ResponseHandler implements ConnectionHandler {
        private final int server;
        private final SequenceTracker sequences = new SequenceTracker(); // guarded by the loop
        private volatile @Nullable DeliveryCounts reported; // set by the delivering thread, cleared by a query

        ResponseHandler(final int server) {
            this.server = server;
        }

        /** Blocks for the server's report. A closed connection owes nothing. */
        DeliveryCounts queryDelivery() {
            reported = null;
            channels.enqueue(server, ServerChannels.QUERY, -1, 0);
            final long endNs = System.nanoTime() + TIMEOUT.toNanos();
            do {
                doWork(System.nanoTime());
                final DeliveryCounts counts = reported;
                if (counts != null) {
                    return counts;
                }
                if (channels.connection(server).state() == ConnectionState.CLOSED) {
                    return DeliveryCounts.NONE;
                }
            } while (System.nanoTime() - endNs < 0);
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "a server did not respond within " + TIMEOUT.toSeconds() + " s");
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            final long attemptId = ServerChannels.attemptId(buffer, offset);
            synchronized (LoadBalancingLoop.this) {
                sequences.onMessage(ServerChannels.sequence(buffer, offset));
                switch (ServerChannels.type(buffer, offset)) {
                    case ServerChannels.REPORT ->
                        reported =
                                ServerChannels.report(buffer, offset).plus(sequences.counts(sequences.nextSequence()));
                    case ServerChannels.RESPONSE -> balancer.onResponse(attemptId, System.nanoTime());

                    case ServerChannels.STARTED -> balancer.cancelOther(attemptId);
                    case ServerChannels.CANCELLED -> balancer.onCancelled(attemptId);
                    default -> throw new IllegalStateException("unexpected message type from a server");
                }
            }
            return Delivery.CONSUMED;
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            if (reason != CloseReason.LOCAL) {
                synchronized (LoadBalancingLoop.this) {
                    balancer.onDown(server, System.nanoTime());
                }
            }
        }
    }

    IdleMode idleMode() {
        return poller.idleMode();
    }
}
