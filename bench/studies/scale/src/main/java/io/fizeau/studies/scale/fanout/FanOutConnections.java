package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.common.usage.IdleTimer;
import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.ControlChannel;
import io.fizeau.bench.fork.load.DeliveryThread;
import io.fizeau.bench.fork.load.LoadConnection;
import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.core.address.Address;
import io.fizeau.core.poll.PollLog;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.GroupHandler;
import io.fizeau.core.transport.GroupReceiver;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The publisher, the subscribers and their nodes. Confined to the publishing thread, which polls all of them. */
final class FanOutConnections implements AutoCloseable {
    private static final int POLL_LIMIT = 64;
    private static final int POLLS_PER_CHECK = 64;
    private static final long RETRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A subscriber that misses the markers of this time has fallen out of its group. */
    private static final long MIN_SILENCE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Aeron's MDC goes on sending to the old port of a subscriber for 5 s. */
    private static final long DEPARTURE_NS = TimeUnit.MILLISECONDS.toNanos(5200);

    private final ClientContext context;
    private final FanOutSettings settings;
    private final CopyTracker tracker;
    private final Publisher publisher;
    private final boolean isReliable;
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final List<IntSupplier> polls = new ArrayList<>();
    private final UnsafeBuffer marker = new UnsafeBuffer(new byte[ControlFrame.FRAME_BYTES]);
    private final IdleTimer idleTimer = IdleTimer.ofCurrentThread();
    private Optional<BadSubscriber> bad = Optional.empty();
    private long markerId;
    private long settledNs = System.nanoTime();
    private long pollCount;
    private int nextPoll;
    private int emptyPollCount;
    private long progress;

    /**
     * Connects and subscribes. The server sends copies in the order of subscription. The bad subscriber is the last, so that the
     * others have the same positions with and without it.
     */
    FanOutConnections(
            final FanOutNetwork network,
            final FanOutSettings settings,
            final FanOutPhase phase,
            final CopyTracker tracker) {
        this.context = network.publisher();
        this.settings = settings;
        this.tracker = tracker;
        this.publisher = new Publisher(context, tracker);
        this.isReliable = context.settings().guarantees().has(Guarantee.RELIABLE);
        polls.add(() -> context.node().poll(POLL_LIMIT));
        try {
            publisher.connect(DeliveryThread.LOOP);
            beginPublishing(MessageCheck.SEQUENCE, 0, 0);
            for (int i = 0; i < settings.subscribers(); i++) {
                add(new HealthySubscriber(subscriberContext(network), phase, tracker, i));
            }
            if (settings.hasBadSubscriber()) {
                bad = Optional.of(new BadSubscriber(subscriberContext(network), phase, tracker, settings.slow()));
                add(bad.get());
            }
            drain();
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private ClientContext subscriberContext(final FanOutNetwork network) {
        final ClientContext routed = context.withAddress(network.serverAddress().apply(subscribers.size()));
        if (network.nodeFactory().isEmpty()) {
            return routed;
        }
        final Node node = network.nodeFactory().get().get();
        polls.add(() -> node.poll(POLL_LIMIT));
        return routed.withNode(new SubscriberNode(node, this::pollAll));
    }

    private void add(final Subscriber subscriber) {
        subscribers.add(subscriber);
        if (settings.isGroup()) {
            polls.add(subscriber::pollGroup);
        }
        subscribe(subscriber);
        context.pollNodePeriodically(subscribers.size());
    }

    /** Subscribers join one at a time, because Aeron's min flow control halts for seconds after a SETUP that adds no receiver. */
    void subscribe(final Subscriber subscriber) {
        subscriber.subscribe(settings.isGroup() ? OptionalLong.of(publisher.groupId) : OptionalLong.empty());
        final long startNs = System.nanoTime();
        while (!subscriber.isSubscribed()) {
            if (System.nanoTime() - startNs > context.settings().timeoutNs()) {
                throw publisher()
                        .failure(
                                "a subscriber cannot join the server's group: check that the network forwards its packets");
            }
            if (pollAll() == 0) {
                publisher().idle(++progress);
            }
        }
    }

    /** Starts a phase on the server; see {@link ControlChannel#setPhaseLifetime}. */
    void beginPublishing(final MessageCheck check, final int phaseId, final long lifetimeNs) {
        publisher().setPhaseLifetime(lifetimeNs);
        publisher()
                .begin(
                        settings.isGroup() ? ServerRole.GROUP_PUBLISHER : ServerRole.PUBLISHER,
                        check,
                        context.runId(),
                        phaseId,
                        0);
    }

    ControlChannel publisher() {
        return publisher.controlChannel();
    }

    /** Returns all subscribers, the bad one last. */
    List<Subscriber> subscribers() {
        return subscribers;
    }

    Optional<BadSubscriber> bad() {
        return bad;
    }

    /** Polls every node and subscriber once, without any check, and returns the work count. */
    int pollAll() {
        int workCount = 0;
        for (int i = 0; i < polls.size(); i++) {
            workCount += pollNext();
        }
        return workCount;
    }

    /** Polls all without idling. Fails if a healthy subscriber is disconnected, or nothing arrives for the timeout. */
    void poll() {
        checkPeriodically();
        pollAll();
        publisher().onDutyCycle(progress);
    }

    /** Polls only the next node, so that many nodes do not delay a send. Idles after a round without work. Fails like {@link #poll()}. */
    void pollOrIdle() {
        checkPeriodically();
        emptyPollCount = pollNext() == 0 ? emptyPollCount + 1 : 0;
        if (emptyPollCount == polls.size()) {
            emptyPollCount = 0;
            publisher().idle(progress);
        }
    }

    private int pollNext() {
        nextPoll = nextPoll + 1 < polls.size() ? nextPoll + 1 : 0;
        PollLog.beforePoll();
        final int workCount = PollLog.afterPoll(
                context.usesInternalThreads() ? 0 : polls.get(nextPoll).getAsInt());
        if (workCount > 0) {
            idleTimer.onWork();
        }
        return workCount;
    }

    /** The check takes locks, so it is rare. It covers one healthy subscriber at a time. */
    private void checkPeriodically() {
        if (++pollCount % POLLS_PER_CHECK != 0) {
            return;
        }
        progress = tracker.arrivalCount() + markerId;
        if (bad.isPresent()) {
            progress += bad.get().receivedCount();
            bad.get().observe(bad.get().isSubscribed());
        }
        final int index = (int) (pollCount / POLLS_PER_CHECK % settings.subscribers());
        if (!subscribers.get(index).isSubscribed() && !mayFallOut()) {
            throw publisher().failure("subscriber " + (index + 1) + " was disconnected");
        }
    }

    private boolean mayFallOut() {
        return settings.isGroup() && !isReliable;
    }

    /** Counts a send as progress, because a blocking send may have outlasted the timeout. */
    void onPublished() {
        progress++;
    }

    /** Returns a value that changes while messages are published or copies arrive. */
    long progress() {
        return progress;
    }

    /**
     * Blocks until all buffers are empty. A marker follows the messages to each subscriber, and is repeated, so lost copies do not
     * prolong the wait. A subscriber that the transport has given up subscribes again.
     */
    void drain() {
        ControlFrame.writeMarker(marker, ++markerId, context.runId());
        sendMarker();
        for (final Subscriber subscriber : subscribers) {
            if (!awaitMarker(subscriber)) {
                bad.filter(subscriber::equals).ifPresent(lost -> lost.observe(false));
                settledNs = System.nanoTime() + DEPARTURE_NS;
                subscribe(subscriber);
                if (!awaitMarker(subscriber)) {
                    throw publisher()
                            .failure("a subscriber receives nothing: check that the network forwards its packets");
                }
            }
        }
    }

    /** Blocks until the server has forgotten the subscriptions that {@link #drain()} replaced, whose copies would count as its cost. */
    void awaitDepartures() {
        while (System.nanoTime() - settledNs < 0) {
            if (pollAll() == 0) {
                publisher().idle(++progress);
            }
        }
    }

    private boolean awaitMarker(final Subscriber subscriber) {
        long sentNs = System.nanoTime();
        long arrivalNs = sentNs;
        long arrivalCount = tracker.arrivalCount();
        while (subscriber.markerId() < markerId) {
            pollOrIdle();
            final long nowNs = System.nanoTime();
            if (nowNs - sentNs > RETRY_INTERVAL_NS) {
                sentNs = nowNs;
                sendMarker();
                if (tracker.arrivalCount() != arrivalCount) {
                    arrivalCount = tracker.arrivalCount();
                    arrivalNs = nowNs;
                } else if (!subscriber.isSubscribed()
                        || (mayFallOut() && nowNs - arrivalNs > Math.max(MIN_SILENCE_NS, settings.deadlineNs()))) {
                    return false;
                }
            }
        }
        return true;
    }

    private void sendMarker() {
        publisher.connection().send(marker, 0, ControlFrame.FRAME_BYTES);
        publisher.connection().flush();
    }

    @Override
    public void close() {
        publisher.close();
        subscribers.forEach(Subscriber::unsubscribe);
    }

    /** A subscriber's own node. Its poll covers all nodes, so that the others do not time out during its handshake. */
    private record SubscriberNode(Node node, IntSupplier pollAll) implements Node {
        @Override
        public Listener listen(final Address address, final ConnectionHandler handler) {
            return node.listen(address, handler);
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler handler) {
            return node.connect(address, handler);
        }

        @Override
        public GroupReceiver joinGroup(final Address listenerAddress, final long groupId, final GroupHandler handler) {
            return node.joinGroup(listenerAddress, groupId, handler);
        }

        @Override
        public int poll(final int limit) {
            return pollAll.getAsInt();
        }

        @Override
        public void close() {
            node.close();
        }
    }

    /** The publisher's connection, which must receive only control frames. */
    private static final class Publisher extends LoadConnection {
        private final CopyTracker tracker;
        private volatile long groupId; // written by the delivering thread

        Publisher(final ClientContext context, final CopyTracker tracker) {
            super(context);
            this.tracker = tracker;
        }

        @Override
        protected void onControl(final DirectBuffer buffer, final int offset) {
            groupId = ControlFrame.groupId(buffer, offset);
            super.onControl(buffer, offset);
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
