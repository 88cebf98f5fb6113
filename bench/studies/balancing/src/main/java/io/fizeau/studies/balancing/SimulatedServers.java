package io.fizeau.studies.balancing;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.common.settings.JvmNotes;
import io.fizeau.bench.protocol.SequenceTracker;
import io.fizeau.core.address.Address;
import io.fizeau.core.host.AllowedPorts;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.OwnerThread;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.IdleStrategy;

/**
 * Simulated servers that delay each request by its service time without using CPU. All run on one thread, each with its
 * own listener. Thread-safe.
 */
final class SimulatedServers implements ServerPool {

    private final Map<Note, String> notes = JvmNotes.of(ForkSide.SERVER);
    private final Node node;
    private final List<Listener> listeners = new ArrayList<>();
    private final List<SimulatedServer> servers = new ArrayList<>();
    private final ServerChannels channels;
    private final NodePoller poller;
    private final OwnerThread thread;
    private final LatencyRecorder scheduleLag = LatencyRecorder.withoutEpisodes(); // guarded by itself
    private final LongArrayList completionTimesNs =
            new LongArrayList(); // the completion times of this duty cycle's responses; guarded by scheduleLag
    private volatile boolean isRunning = true;

    /**
     * Opens and starts the servers.
     *
     * @param addressSupplier supplies a free address for each server.
     * @param slowdowns each server's service time multiplier.
     */
    SimulatedServers(
            final ConfiguredTransport transport,
            final Supplier<Address> addressSupplier,
            final List<Double> slowdowns,
            final int messageBytes,
            final NodeContext context,
            final ThreadFactory threadFactory) {
        notes.put(Notes.SERVER_TRANSPORT, transport.spec().text());
        this.channels = new ServerChannels(slowdowns.size(), messageBytes);
        this.thread = new OwnerThread(threadFactory);
        try {
            this.node = thread.call(() -> transport.open(context));
        } catch (final RuntimeException | Error e) {
            thread.close();
            throw e;
        }
        this.poller = new NodePoller(transport, node, threadFactory, true);
        try {
            for (int i = 0; i < slowdowns.size(); i++) {
                final SimulatedServer server = new SimulatedServer(i, slowdowns.get(i));
                servers.add(server);
                listeners.add(AllowedPorts.range()
                        .listen(addressSupplier.get(), free -> thread.call(() -> node.listen(free, server))));
            }
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
        thread.execute(this::serve);
    }

    @Override
    public Map<Note, String> notes() {
        return Collections.unmodifiableMap(notes);
    }

    @Override
    public Address address(final int server) {
        return listeners.get(server).address();
    }

    @Override
    public double scheduleLagNs() {
        synchronized (scheduleLag) {
            return (double) scheduleLag.drain().percentileNs(99);
        }
    }

    @Override
    public void kill(final int server) {
        servers.get(server).isKillRequested = true;
    }

    private void serve() {
        final IdleStrategy idleStrategy = poller.idleMode().newStrategy();
        while (isRunning) {
            int workCount = poller.poll();
            final long nowNs = System.nanoTime();
            for (int i = 0; i < servers.size(); i++) {
                servers.get(i).advance(nowNs);
            }
            workCount += channels.send();
            recordScheduleLag();
            idleStrategy.idle(workCount);
        }
    }

    private void recordScheduleLag() {
        synchronized (scheduleLag) {
            if (!completionTimesNs.isEmpty()) {
                final long sentNs = System.nanoTime();
                completionTimesNs.forEachOrderedLong(completionNs -> scheduleLag.record(sentNs - completionNs));
                completionTimesNs.clear();
            }
        }
    }

    @Override
    public void close() {
        isRunning = false;
        poller.close();
        thread.run(node::close);
        thread.close();
    }

    private final class SimulatedServer implements ConnectionHandler, ServerQueueListener {
        private final int index;
        private final double slowdown;
        private final ServerQueue queue = new ServerQueue(this); // guarded by this
        private final SequenceTracker sequences = new SequenceTracker(); // guarded by this
        private volatile boolean isKillRequested;

        SimulatedServer(final int index, final double slowdown) {
            this.index = index;
            this.slowdown = slowdown;
        }

        @Override
        public void onOpen(final Connection connection) {
            synchronized (this) {
                sequences.reset();
            }
            channels.bind(index, connection);
            poller.onOpen(connection);
        }

        @Override
        public synchronized Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            final byte type = ServerChannels.type(buffer, offset);
            final long attemptId = ServerChannels.attemptId(buffer, offset);
            sequences.onMessage(ServerChannels.sequence(buffer, offset));
            if (type == ServerChannels.QUERY) {
                channels.enqueueReport(index, sequences.counts(sequences.nextSequence()));
            } else if (type != ServerChannels.CANCEL) {
                final long serviceNs = (long) (ServerChannels.serviceTimeNs(buffer, offset) * slowdown);
                queue.add(attemptId, type == ServerChannels.TIED_REQUEST, serviceNs, System.nanoTime());
            } else if (queue.cancel(attemptId)) {
                channels.enqueue(index, ServerChannels.CANCELLED, attemptId, 0);
            }
            return Delivery.CONSUMED;
        }

        synchronized void advance(final long nowNs) {
            if (isKillRequested && channels.close(index)) { // false until a client has connected
                isKillRequested = false;
                queue.clear();
            }
            queue.advance(nowNs);
        }

        @Override
        public void onStarted(final long attemptId) {
            channels.enqueue(index, ServerChannels.STARTED, attemptId, 0);
        }

        @Override
        public void onCompleted(final long attemptId, final long completionNs) {
            channels.enqueue(index, ServerChannels.RESPONSE, attemptId, 0);
            synchronized (scheduleLag) { // some transports deliver requests on internal threads
                completionTimesNs.addLong(completionNs);
            }
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            // The client has closed the connection, or the server was killed.
        }
    }
}
