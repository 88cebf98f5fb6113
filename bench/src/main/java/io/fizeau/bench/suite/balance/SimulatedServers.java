package io.fizeau.bench.suite.balance;

import io.fizeau.bench.common.settings.JvmNotes;
import io.fizeau.core.address.Address;
import io.fizeau.core.latency.LatencyRecorder;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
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
 * Servers that hold each request for its service time, and use no processor for it. All of them run on one thread, each behind a listener
 * of its own. Other threads may call the methods.
 */
final class SimulatedServers implements Servers {

    private final Map<String, String> notes = JvmNotes.of("server");
    private final Node node;
    private final List<Listener> listeners = new ArrayList<>();
    private final List<Server> servers = new ArrayList<>();
    private final Lines lines;
    private final Ends ends;
    private final Thread thread;
    private final LatencyRecorder answers = LatencyRecorder.ofValues(); // schedule lag; guarded by itself
    private final LongArrayList duesNs = new LongArrayList(); // of answers in this turn of the thread; under answers
    private volatile boolean isRunning = true;

    /**
     * Opens and starts them.
     *
     * @param bind gives a free address for each.
     * @param slowness by server: how many times as long it works on a request.
     */
    SimulatedServers(
            final ConfiguredTransport transport,
            final Supplier<Address> bind,
            final List<Double> slowness,
            final int messageBytes,
            final NodeContext context,
            final ThreadFactory threads) {
        notes.put("serverTransport", transport.spec().text());
        this.lines = new Lines(slowness.size(), messageBytes);
        this.node = transport.open(context);
        this.ends = new Ends(transport, node, threads, true);
        try {
            for (int i = 0; i < slowness.size(); i++) {
                final Server server = new Server(i, slowness.get(i));
                servers.add(server);
                listeners.add(node.listen(bind.get(), server));
            }
        } catch (final RuntimeException | Error e) {
            ends.close();
            node.close();
            throw e;
        }
        this.thread = threads.newThread(this::serve);
        thread.start();
    }

    @Override
    public Map<String, String> notes() {
        return Collections.unmodifiableMap(notes);
    }

    @Override
    public Address address(final int server) {
        return listeners.get(server).address();
    }

    @Override
    public double latenessNs() {
        synchronized (answers) {
            return (double) answers.take().percentileNs(99);
        }
    }

    @Override
    public void kill(final int server) {
        servers.get(server).isDying = true;
    }

    private void serve() {
        final IdleStrategy idle = ends.newIdle();
        while (isRunning) {
            int work = ends.poll();
            final long nowNs = System.nanoTime();
            for (int i = 0; i < servers.size(); i++) {
                servers.get(i).advance(nowNs);
            }
            work += lines.send();
            recordSent();
            idle.idle(work);
        }
    }

    private void recordSent() {
        synchronized (answers) {
            if (!duesNs.isEmpty()) {
                final long sentNs = System.nanoTime();
                duesNs.forEachOrderedLong(dueNs -> answers.record(sentNs - dueNs));
                duesNs.clear();
            }
        }
    }

    @Override
    public void close() {
        isRunning = false;
        ends.join(thread);
        ends.close();
        node.close();
    }

    /** One of them. */
    private final class Server implements ConnectionHandler, ServerQueue.Events {
        private final int number;
        private final double slowness;
        private final ServerQueue queue = new ServerQueue(this); // under this
        private volatile boolean isDying;

        Server(final int number, final double slowness) {
            this.number = number;
            this.slowness = slowness;
        }

        @Override
        public void onOpen(final Connection connection) {
            lines.bind(number, connection);
            ends.onOpen(connection);
        }

        @Override
        public synchronized Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            final byte kind = Lines.kind(buffer, offset);
            final long copy = Lines.copy(buffer, offset);
            if (kind != Lines.CANCEL) {
                final long serviceNs = (long) (Lines.timeNs(buffer, offset) * slowness);
                queue.add(copy, kind == Lines.TIED, serviceNs, System.nanoTime());
            } else if (queue.cancel(copy)) {
                lines.add(number, Lines.CANCELLED, copy, 0);
            }
            return Delivery.CONSUMED;
        }

        synchronized void advance(final long nowNs) {
            if (isDying && lines.close(number)) { // else nobody has been accepted yet
                isDying = false;
                queue.clear();
            }
            queue.advance(nowNs);
        }

        @Override
        public void onBegun(final long copy) {
            lines.add(number, Lines.BEGUN, copy, 0);
        }

        @Override
        public void onDone(final long copy, final long doneNs) {
            lines.add(number, Lines.ANSWER, copy, 0);
            synchronized (answers) { // some transports deliver requests on threads of their own
                duesNs.addLong(doneNs);
            }
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            // The client has closed, or the server has died.
        }
    }
}
