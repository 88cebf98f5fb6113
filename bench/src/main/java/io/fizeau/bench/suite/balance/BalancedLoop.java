package io.fizeau.bench.suite.balance;

import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.Arrivals.Schedule;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.link.LinkClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Requests on a schedule to simulated servers over a real transport. Used by one thread.
 *
 * <p>{@link Balancer} decides who gets them, and {@link SimulatedServers} answer.
 */
public final class BalancedLoop implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int MOST_WAITING = 16;
    private static final String NAME = "balancing";
    private static final int MOST_SERVERS = 1_000;

    private final Settings settings;
    private final Servers servers;
    private final Node node;
    private final Ends ends;
    private final IdleStrategy idle;
    private final Lines lines;
    private final Balancer balancer; // under this
    private final Schedule schedule;
    private int phase;
    private long startNs;
    private long sequence;
    private @Nullable ClientCache cache;
    private int waiting;
    private double latenessNs;
    private double load;

    /**
     * What a loop does.
     *
     * @param policy as {@link Policies#choosers} reads it.
     * @param slowness by server: how many times as long it works on a request.
     * @param clients how many clients send, each of which knows its own requests only.
     * @param staleNs how old a client's count of open requests may be; 0 if it is always right.
     * @param service how long a server works on a request.
     * @param load the share of the time in which the servers work, over 0 and below 1.
     * @param messageBytes the length of each message.
     * @param seed of arrivals, service times and choices.
     */
    public record Settings(
            String policy,
            List<Double> slowness,
            int clients,
            long staleNs,
            ServiceTime service,
            double load,
            int messageBytes,
            long seed) {
        /** Checks the limits, and copies the list. */
        public Settings {
            slowness = List.copyOf(slowness);
            TransportException.requireWithin("servers", slowness.size(), 1, MOST_SERVERS);
            Policies.choosers(policy, clients, seed);
            if (!(load > 0 && load < 1)) {
                throw TransportException.badRequest(
                        "load=" + load + " has no steady state: the queues grow for as long as"
                                + " somebody waits; choose a load over 0 and below 1");
            }
            if (service.meanNs() == 0) {
                throw TransportException.badRequest(
                        "a server that answers at once has no load: give it a service time");
            }
            if (messageBytes < Lines.LEAST_BYTES) {
                throw TransportException.badRequest(
                        "messageBytes=" + messageBytes + " is too short for a request: at least " + Lines.LEAST_BYTES);
            }
        }
    }

    /**
     * Starts the servers, and connects to each.
     *
     * @param transport that carries the requests.
     * @param settings what to do.
     * @param threads makes the threads of the servers and, where a transport needs them, of the client.
     * @param errors is told what goes wrong at either end.
     * @throws TransportException if the transport or the settings do not allow it.
     */
    public BalancedLoop(
            final ConfiguredTransport transport,
            final Settings settings,
            final ThreadFactory threads,
            final ErrorHandler errors) {
        Ends.check(transport);
        final int count = settings.slowness.size();
        this.settings = settings;
        this.lines = new Lines(count, settings.messageBytes);
        this.balancer = new Balancer(
                Policies.choosers(settings.policy, settings.clients, settings.seed),
                count,
                settings.staleNs,
                new Sending());
        this.schedule = Arrivals.parse(
                        "poisson", settings.load * count * 1e9 / settings.service.meanNs(), settings.seed)
                .newSchedule();
        final Optional<LinkClient> network = LinkClient.toOtherHosts();
        this.servers = network.isPresent()
                ? new FarServers(network.get(), transport, settings.slowness, settings.messageBytes)
                : new SimulatedServers(
                        transport,
                        transport::loopbackAddress,
                        settings.slowness,
                        settings.messageBytes,
                        new NodeContext(NAME + "-servers", threads, errors),
                        threads);
        try {
            this.node = transport.open(new NodeContext(NAME, threads, errors));
        } catch (final RuntimeException | Error e) {
            servers.close();
            throw e;
        }
        this.ends = new Ends(transport, node, threads, false);
        this.idle = ends.newIdle();
        try {
            for (int i = 0; i < count; i++) {
                connect(i);
            }
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private void connect(final int server) {
        final Address address = servers.address(server);
        final Connection connection = node.connect(address, new Answers(server));
        lines.bind(server, connection);
        Connections.awaitOpen(node, connection, PATIENCE);
        ends.onOpen(connection);
    }

    /** Asks a cache first, from the next request on. */
    public void use(final ClientCache newCache) {
        cache = newCache;
    }

    /** Starts the schedule anew. A server that has died is back. */
    public void begin() {
        for (int i = 0; i < settings.slowness.size(); i++) {
            if (lines.connection(i).state() == ConnectionState.CLOSED) {
                connect(i);
                synchronized (this) {
                    balancer.onUp(i);
                }
            }
        }
        schedule.restart(phase++);
        startNs = System.nanoTime();
    }

    /**
     * Waits until a request is due, and sends it.
     *
     * @return its number.
     */
    public long next() {
        final long dueNs = startNs + schedule.nextOffsetNs();
        long nowNs = System.nanoTime();
        while (nowNs < dueNs) {
            turn(nowNs);
            nowNs = System.nanoTime();
        }
        final long random = SplitMix64.mix(settings.seed + ++sequence);
        final int key = cache == null ? 0 : cache.nextKey();
        synchronized (this) {
            if (cache != null && cache.has(key, nowNs)) {
                balancer.answerHere(dueNs, System.nanoTime());
                return sequence;
            }
            final long request = balancer.request(
                    (int) Math.floorMod(random, (long) settings.clients),
                    dueNs,
                    settings.service.ofMessageNs(2 * sequence),
                    settings.service.ofMessageNs(2 * sequence + 1),
                    nowNs);
            if (request == Balancer.NO_SERVER) {
                throw new TransportException(
                        NextStep.FAIL_RUN,
                        "no server is left: all " + settings.slowness.size() + " have closed their connections");
            }
            if (cache != null) {
                cache.expect(request, key);
            }
        }
        // Who is late sends several at once.
        if (++waiting >= MOST_WAITING) {
            turn(nowNs);
        }
        return sequence;
    }

    private void turn(final long nowNs) {
        waiting = 0;
        synchronized (this) {
            balancer.copyLate(nowNs);
        }
        final int sent = lines.send();
        idle.idle(ends.poll() + sent);
    }

    /** Lets a server die. The client notices that its connection has closed. */
    public void kill(final int server) {
        servers.kill(server);
    }

    /**
     * Waits for the answers that are missing.
     *
     * @return what became of the requests since the last call.
     * @throws TransportException if no answer comes.
     */
    public Outcome finish() {
        final long startedNs = System.nanoTime();
        while (isAnyOpen()) {
            final long nowNs = System.nanoTime();
            turn(nowNs);
            if (nowNs - startedNs > PATIENCE.toNanos()) {
                throw new TransportException(
                        NextStep.FAIL_RUN,
                        "requests are not answered " + PATIENCE.toSeconds() + " s after the last one: "
                                + settings.policy + " has a server with more work than it can do");
            }
        }
        latenessNs = servers.latenessNs();
        final double wholeNs = (double) (System.nanoTime() - startNs) * settings.slowness.size();
        synchronized (this) {
            final Outcome outcome = balancer.take();
            load = outcome.workNs() / wholeNs;
            return outcome;
        }
    }

    private synchronized boolean isAnyOpen() {
        return balancer.isAnyOpen();
    }

    /** {@return the share of the time in which the servers worked before the last {@link #finish()}, copies included} */
    public double load() {
        return load;
    }

    /** {@return how much later than due an answer left the servers, in ns, for 99 % of those before the last {@link #finish()}} */
    public double latenessNs() {
        return latenessNs;
    }

    /** Returns the servers' description of their JVM and transport. Blocks if they run on another host. */
    public Map<String, String> serverNotes() {
        return servers.notes();
    }

    @Override
    public void close() {
        ends.close();
        node.close();
        servers.close();
    }

    /** Puts what the balancer sends to what waits. */
    private final class Sending implements Balancer.Carrier {
        @Override
        public void send(final int server, final long copy, final boolean isTied, final long serviceNs) {
            lines.add(server, isTied ? Lines.TIED : Lines.REQUEST, copy, serviceNs);
        }

        @Override
        public void cancel(final int server, final long copy) {
            lines.add(server, Lines.CANCEL, copy, 0);
        }

        @Override
        public void onAnswered(final long request) {
            if (cache != null) {
                cache.put(request, System.nanoTime());
            }
        }
    }

    /** From one server. */
    private final class Answers implements ConnectionHandler {
        private final int server;

        Answers(final int server) {
            this.server = server;
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            final long copy = Lines.copy(buffer, offset);
            synchronized (BalancedLoop.this) {
                switch (Lines.kind(buffer, offset)) {
                    case Lines.ANSWER -> balancer.onAnswer(copy, System.nanoTime());

                    case Lines.BEGUN -> balancer.onBegun(copy);
                    case Lines.CANCELLED -> balancer.onCancelled(copy);
                    default -> throw new IllegalStateException("a server sends no such message");
                }
            }
            return Delivery.CONSUMED;
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            if (reason != CloseReason.LOCAL) {
                synchronized (BalancedLoop.this) {
                    balancer.onDown(server, System.nanoTime());
                }
            }
        }
    }
}
