package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.ControlChannel;
import io.fizeau.bench.fork.load.DeliveryThread;
import io.fizeau.bench.fork.load.LoadConnection;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.core.poll.PollLog;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/** The connections of the publisher and the subscribers, on one node. Confined to the publishing thread. */
final class FanOutConnections implements AutoCloseable {
    private static final int POLL_LIMIT = 64;
    private static final int POLLS_PER_CHECK = 64;
    private static final long RETRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ClientContext context;
    private final CopyTracker tracker;
    private final Optional<SlowSubscriber> slow;
    private final List<LoadConnection> connections = new ArrayList<>(); // the publisher is the first
    private final long[] requestIds;

    private long pollCount;
    private long progress;

    /**
     * Connects and subscribes. The server sends copies in the order of subscription. The slow subscriber is the last,
     * so that the others have the same positions with and without it.
     */
    FanOutConnections(
            final ClientContext context,
            final FanOutSettings settings,
            final FanOutPhase phase,
            final CopyTracker tracker,
            final Optional<SlowSubscriber> slow) {
        this.context = context;
        this.tracker = tracker;
        this.slow = slow;
        this.requestIds = new long[1 + settings.subscribers() + (slow.isPresent() ? 1 : 0)];
        try {
            connect(new Publisher(context, tracker));
            for (int i = 0; i < settings.subscribers(); i++) {
                subscribe(new Subscriber(context, phase, tracker, i), ServerRole.SUBSCRIBER);
            }
            slow.ifPresent(subscriber -> subscribe(subscriber, subscriber.role()));
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private void connect(final LoadConnection connection) {
        connections.add(connection);
        connection.connect(DeliveryThread.LOOP);
        context.pollNodePeriodically(connections.size());
    }

    private void subscribe(final LoadConnection connection, final ServerRole role) {
        connect(connection);
        connection.controlChannel().begin(role, MessageCheck.SEQUENCE, context.runId(), 0, 0);
    }

    ControlChannel publisher() {
        return connections.get(0).controlChannel();
    }

    /** Polls the subscribers without idling. Fails if a connection has closed, or nothing arrives for the timeout. */
    void poll() {
        pollOnce();
        publisher().onDutyCycle(progress);
    }

    /** Like {@link #poll()}, but idles if there was no work. */
    void pollOrIdle() {
        if (pollOnce() == 0) {
            publisher().idle(progress);
        }
    }

    /** Counts a send as progress, because a blocking send may have outlasted the timeout. */
    void onPublished() {
        progress++;
    }

    /** Returns a value that changes while messages are published or copies arrive. */
    long progress() {
        return progress;
    }

    private int pollOnce() {
        // The check takes the subscribers' locks, so it is rare. It covers one connection at a time.
        if (++pollCount % POLLS_PER_CHECK == 0) {
            progress = tracker.arrivalCount() + (slow.isPresent() ? slow.get().arrivalCount() : 0);
            final LoadConnection connection = connections.get((int) (pollCount / POLLS_PER_CHECK % connections.size()));
            if (connection.connection().state() == ConnectionState.CLOSED) {
                throw connection.controlChannel().failure("a connection of the fan-out is closed");
            }
        }
        PollLog.beforePoll();
        return PollLog.afterPoll(
                context.usesInternalThreads() ? 0 : context.node().poll(POLL_LIMIT));
    }

    /**
     * Blocks until the server has forwarded all messages, and the subscribers have received what it sent. A control
     * response follows the earlier messages of its connection, so lost copies do not prolong the wait.
     */
    void drain() {
        exchangeControlFrames(0, 1);
        exchangeControlFrames(1, connections.size());
    }

    /** Makes concurrent round trips on a range of connections, and polls all connections meanwhile. */
    private void exchangeControlFrames(final int fromIndex, final int toIndex) {
        for (int i = fromIndex; i < toIndex; i++) {
            requestIds[i] = connections.get(i).controlChannel().requestCredit();
        }
        for (int i = fromIndex; i < toIndex; i++) {
            final ControlChannel channel = connections.get(i).controlChannel();
            long requestNs = System.nanoTime();
            while (channel.lastResponseId() < requestIds[i]) {
                pollOrIdle();
                if (System.nanoTime() - requestNs > RETRY_INTERVAL_NS) {
                    channel.requestCredit();
                    requestNs = System.nanoTime();
                }
            }
        }
    }

    @Override
    public void close() {
        connections.forEach(LoadConnection::close);
    }

    /** The publisher's connection, which must receive only control frames. */
    private static final class Publisher extends LoadConnection {
        private final CopyTracker tracker;

        Publisher(final ClientContext context, final CopyTracker tracker) {
            super(context);
            this.tracker = tracker;
        }

        @Override
        protected Delivery onResponse(final DirectBuffer buffer, final int offset, final int length) {
            onCorrupt();
            return Delivery.CONSUMED;
        }

        @Override
        protected void onCorrupt() {
            tracker.onCorrupt();
        }
    }
}
