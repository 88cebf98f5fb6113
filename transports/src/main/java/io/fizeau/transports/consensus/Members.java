package io.fizeau.transports.consensus;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.core.transport.ThreadRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * The members of a group that run in this process, and the connections between all members, one for each two. Some members may run elsewhere.
 *
 * <p>Where the transport's connections block a thread each, these threads call the members, under the lock of this, and none of them ever waits
 * for a send. Else the thread that polls the node does everything.
 */
final class Members implements AutoCloseable {
    private static final long RECONNECT_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int HELLO_BYTES = Long.BYTES;
    private static final int DONE_BYTES = 2 * Long.BYTES;
    private static final int POLL_LIMIT = 64;
    /** Replaces the sequence in the leader's response if the session has expired. */
    private static final long SESSION_EXPIRED = -1;

    private final GroupSettings settings;
    private final Node below;
    private final NodeContext context;
    private final Front front;
    private final boolean isThreaded;
    private final @Nullable Replica[] here;
    private final @Nullable LogStorage[] storages;
    /** Where each member finds each one before it. */
    private final @Nullable Address[][] reach;

    private final @Nullable Connection[][] links;
    /** Whether the other one knows who connects. */
    private final boolean[][] isGreeted;

    private final long[][] triedNs;
    private final List<Connection> toFlush = new ArrayList<>();
    private final Map<Connection, Sender> senders = new ConcurrentHashMap<>();
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private final Packet forwarded;
    private @Nullable MemberFault fault;
    private long nowNs;
    private boolean hasRun;
    private volatile boolean isOver;

    /** Where clients are connected: here, or where member 0 runs. */
    interface Front {
        /** A command is committed, so its client may be answered. */
        void onCommitted(long client, long sequence);

        /** Reports that the leader rejected a command because its session has expired. */
        default void onSessionExpired(final long client) {}

        /** A message of another member may have led to something. */
        void onProgress();

        /** A member sends something to another. */
        default void onSent(final int to, final DirectBuffer message, final int length) {}

        /** A member gets something from another. */
        default void onReceived(final int member, final DirectBuffer message, final int offset, final int length) {}
    }

    /**
     * None yet.
     *
     * @param promised by the node below.
     * @param front hears what is committed; null if clients are connected elsewhere.
     */
    Members(
            final GroupSettings settings,
            final Guarantees promised,
            final Node below,
            final NodeContext context,
            final @Nullable Front front) {
        final int count = settings.members();
        this.settings = settings;
        this.below = below;
        this.context = context;
        this.front = front == null ? new Elsewhere() : front;
        this.isThreaded = isThreaded(promised);
        this.here = new Replica[count];
        this.storages = new LogStorage[count];
        this.reach = new Address[count][count];
        this.links = new Connection[count][count];
        this.isGreeted = new boolean[count][count];
        this.triedNs = new long[count][count];
        this.forwarded = new Packet(settings.maxMessageBytes());
        this.nowNs = System.nanoTime();
    }

    /** {@return whether each connection blocks a thread of its own} */
    static boolean isThreaded(final Guarantees promised) {
        return promised.has(Guarantee.POLLED_PER_CONNECTION) || promised.has(Guarantee.BLOCKING_SEND);
    }

    /** Starts a member. {@return where the others find it} */
    synchronized Address start(
            final ReplicationLayer layer, final int self, final LogStorage storage, final Address own) {
        storages[self] = storage;
        here[self] = layer.open(
                new Member(settings, self, storage, this::execute, new Links(self), System.nanoTime()), nowNs);
        return below.listen(own, new Handler(self, -1)).address();
    }

    /** What members execute: the message may be handed to the user. The first member to know it says so. */
    private int execute(
            final long client,
            final long sequence,
            final DirectBuffer command,
            final int offset,
            final int length,
            final MutableDirectBuffer reply) {
        if (fault != null) {
            fault.onCommitted();
        }
        front.onCommitted(client, sequence);
        return 0;
    }

    private void onResponse(final long client, final long sequence) {
        if (sequence == SESSION_EXPIRED) {
            front.onSessionExpired(client);
        } else {
            front.onCommitted(client, sequence);
        }
    }

    /** Tells a member where it finds one before it. */
    synchronized void introduce(final int self, final int other, final Address address) {
        reach[self][other] = address;
    }

    /** Lets the members do what there is to do. */
    synchronized void advance(final long timeNs) {
        nowNs = timeNs;
        fault = MemberFault.current(nowNs);
        if (fault != null) {
            fault.observe(here, leader(), nowNs);
        }
        for (int self = 0; self < here.length; self++) {
            final Replica member = here[self];
            if (member != null) {
                connect(self);
                if (!stands(self)) {
                    try {
                        member.onTick(nowNs);
                    } catch (final TransportException e) {
                        retire(self, e);
                    }
                }
            }
        }
        for (int i = toFlush.size() - 1; i >= 0; i--) {
            if (toFlush.get(i).flush() != SendStatus.BACK_PRESSURED) {
                toFlush.remove(i);
            }
        }
    }

    /** A member that cannot write its log, because the disk is full, keeps no promise any more. So it leaves, and the others go on. */
    void retire(final int self, final TransportException reason) {
        here[self] = null;
        context.errors()
                .onError(new TransportException(
                        TransportException.NextStep.GO_ON,
                        "member " + self + " has left its group: " + reason.getMessage(),
                        reason));
    }

    /** Connects a member with those before it. */
    private void connect(final int self) {
        for (int other = 0; other < self; other++) {
            final Connection link = links[self][other];
            final boolean isClosed = link == null || link.state() == ConnectionState.CLOSED;
            if ((isClosed || !isGreeted[self][other]) && nowNs - triedNs[self][other] > RECONNECT_NS) {
                triedNs[self][other] = nowNs;
                if (isClosed) {
                    isGreeted[self][other] = false;
                    open(self, other);
                } else {
                    greet(self, link); // it may have been lost
                }
            }
        }
        final Replica first = here[0];
        if (self == 0 && first != null && !hasRun && isKnownToAll()) {
            hasRun = true;
            first.runAtOnce();
        }
    }

    private boolean isKnownToAll() {
        for (int other = 1; other < links.length; other++) {
            if (links[0][other] == null) {
                return false;
            }
        }
        return true;
    }

    private void open(final int self, final int other) {
        final Address address = reach[self][other];
        if (address == null) {
            return; // it has not started yet
        }
        try {
            final Connection link = below.connect(address, new Handler(self, other));
            join(self, other, link);
            if (isThreaded && link.driving() == Driving.CALLER) {
                start(() -> {
                    while (link.state() != ConnectionState.CLOSED) {
                        link.poll(POLL_LIMIT);
                    }
                });
            }
        } catch (final TransportException e) {
            if (!isOver) {
                throw e;
            }
        }
    }

    private void join(final int self, final int other, final Connection link) {
        final Connection before = links[self][other];
        links[self][other] = link;
        if (before != null && before != link) {
            senders.remove(before);
        }
        if (isThreaded && !senders.containsKey(link)) {
            final Sender sender = new Sender(link);
            senders.put(link, sender);
            start(sender);
        }
    }

    /** Runs something until the group closes, which interrupts it. */
    void start(final Runnable task) {
        final Thread thread = context.threads(ThreadRole.worker("consensus")).newThread(task);
        threads.add(thread);
        thread.start();
    }

    private void greet(final int self, final Connection link) {
        final UnsafeBuffer hello = new UnsafeBuffer(new byte[HELLO_BYTES]);
        hello.putLong(0, self);
        final SendStatus status = send(link, hello, HELLO_BYTES);
        assert status != SendStatus.TOO_LONG;
    }

    private SendStatus send(final Connection link, final DirectBuffer message, final int length) {
        if (isThreaded) {
            final Sender sender = senders.get(link);
            return sender != null && sender.offer(message, length) ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
        }
        final SendStatus status = link.send(message, 0, length);
        if (status == SendStatus.ACCEPTED && !toFlush.contains(link)) {
            toFlush.add(link);
        }
        return status;
    }

    /** {@return the member here that leads in the highest ballot, or -1} One that was cut off does not know that it leads no more. */
    int leader() {
        int newest = -1;
        long ballot = -1;
        for (int self = 0; self < here.length; self++) {
            final Replica member = here[self];
            if (member != null && member.ballotLed() > ballot) {
                newest = self;
                ballot = member.ballotLed();
            }
        }
        return newest;
    }

    /** {@return a member, or null if it does not run here} */
    @Nullable
    Replica member(final int self) {
        return here[self];
    }

    /** {@return where a member that runs here keeps its log, for tests} */
    @Nullable
    LogStorage storage(final int self) {
        return storages[self];
    }

    /** {@return whether a member is made to stand still} */
    boolean stands(final int member) {
        return fault != null && fault.stops(member, nowNs);
    }

    /** Passes a command from member 0 to the one that leads elsewhere. It may be lost. {@return whether it was sent} */
    boolean forward(
            final int leader,
            final long client,
            final long sequence,
            final DirectBuffer command,
            final int offset,
            final int length) {
        final Connection link = links[0][leader];
        if (link == null) {
            return false;
        }
        forwarded.begin(Packet.FORWARD, 0, 0, settings.group(), 0).with(client, sequence, 0, 0);
        forwarded.add(command, offset, length);
        forwarded.seal();
        return send(link, forwarded.bytes, forwarded.length) == SendStatus.ACCEPTED;
    }

    /** The node below is about to close. By any thread. */
    void end() {
        isOver = true;
        if (isThreaded) {
            synchronized (this) {
                notifyAll();
            }
        }
    }

    /** {@return whether the node below is about to close, or has closed} */
    boolean isOver() {
        return isOver;
    }

    /** Waits for all threads but the caller's. To be called when the node below is closed, without the lock. */
    @Override
    public void close() {
        end();
        threads.forEach(Thread::interrupt);
        for (final Thread thread : threads) {
            try {
                if (thread != Thread.currentThread()) {
                    thread.join();
                }
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        synchronized (this) {
            for (final LogStorage storage : storages) {
                if (storage != null) {
                    storage.close();
                }
            }
        }
    }

    /** The one that connects says who it is, until it hears the same. */
    private final class Handler implements ConnectionHandler {
        private final int self;
        private final int other;

        Handler(final int self, final int other) {
            this.self = self;
            this.other = other;
        }

        @Override
        public void onOpen(final Connection connection) {
            synchronized (Members.this) {
                if (other >= 0) {
                    join(self, other, connection);
                    greet(self, connection);
                }
            }
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            synchronized (Members.this) {
                if (isOver) {
                    return Delivery.CONSUMED;
                }
                if (length == HELLO_BYTES) {
                    onHello(connection, buffer.getLong(offset));
                } else if (length == DONE_BYTES) {
                    onResponse(buffer.getLong(offset), buffer.getLong(offset + Long.BYTES));
                } else if (stands(self)) {
                    return Delivery.RETRY;
                } else {
                    front.onReceived(self, buffer, offset, length);
                    receive(buffer, offset, length);
                }
            }
            if (isThreaded) {
                front.onProgress();
            }
            return Delivery.CONSUMED;
        }

        private void receive(final DirectBuffer buffer, final int offset, final int length) {
            final Replica member = here[self];
            if (member != null) {
                try {
                    member.onMessage(buffer, offset, length);
                } catch (final TransportException e) {
                    retire(self, e);
                }
            }
        }

        private void onHello(final Connection connection, final long from) {
            if (other >= 0) {
                isGreeted[self][other] = true;
            } else if (from > self && from < links.length) {
                join(self, (int) from, connection);
                greet(self, connection);
            }
        }
    }

    /** The way of a member to the others. */
    private final class Links implements Member.Output {
        private final int self;

        Links(final int self) {
            this.self = self;
        }

        @Override
        public boolean send(final int member, final DirectBuffer message, final int length) {
            final @Nullable Connection link = links[self][member];
            if (link == null) {
                return false; // not yet
            }
            if (fault != null && fault.cuts(self, member)) {
                return true;
            }
            front.onSent(member, message, length);
            final SendStatus status = Members.this.send(link, message, length);
            return status != SendStatus.BACK_PRESSURED && status != SendStatus.NOT_CONNECTED;
        }

        @Override
        public void reply(final long client, final long sequence, final DirectBuffer reply, final int length) {
            respond(client, sequence);
        }

        @Override
        public void onSessionExpired(final long client) {
            respond(client, SESSION_EXPIRED);
        }

        private void respond(final long client, final long sequence) {
            if (front instanceof Elsewhere elsewhere) {
                elsewhere.tell(self, client, sequence);
            } else {
                // A command that arrived inside a snapshot was never executed in this process.
                onResponse(client, sequence);
            }
        }
    }

    /** Member 0 runs in another process, which the leader tells what is committed. */
    private final class Elsewhere implements Front {
        private final UnsafeBuffer done = new UnsafeBuffer(new byte[DONE_BYTES]);

        @Override
        public void onCommitted(final long client, final long sequence) {
            // The leader replies.
        }

        @Override
        public void onProgress() {
            advance(System.nanoTime());
        }

        void tell(final int self, final long client, final long sequence) {
            final Connection link = links[self][0];
            if (link != null) {
                done.putLong(0, client);
                done.putLong(Long.BYTES, sequence);
                // If it gets lost, the command comes again.
                final SendStatus status = send(link, done, DONE_BYTES);
                assert status != SendStatus.TOO_LONG;
            }
        }
    }

    /** Sends on a connection whose send may wait for the peer, so that no member does. */
    private static final class Sender implements Runnable {
        private static final int WAITING_BYTES = 256 << 10;
        private static final int MESSAGE = 1;
        private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);

        private final Connection link;
        private final OneToOneRingBuffer waiting =
                new OneToOneRingBuffer(new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                        WAITING_BYTES + RingBufferDescriptor.TRAILER_LENGTH, BitUtil.CACHE_LINE_LENGTH)));
        private final MessageHandler sending;
        private volatile @Nullable Thread runner;

        Sender(final Connection link) {
            this.link = link;
            this.sending = (type, buffer, offset, length) -> link.send(buffer, offset, length);
        }

        /** By one thread at a time. {@return whether there is room} */
        boolean offer(final DirectBuffer message, final int length) {
            final boolean isTaken = waiting.write(MESSAGE, message, 0, length);
            LockSupport.unpark(runner);
            return isTaken;
        }

        @Override
        public void run() {
            runner = Thread.currentThread();
            while (link.state() != ConnectionState.CLOSED
                    && !Thread.currentThread().isInterrupted()) {
                if (waiting.read(sending) > 0) {
                    link.flush();
                } else {
                    LockSupport.parkNanos(this, LOOK_NS);
                }
            }
        }
    }
}
