package io.fizeau.transports.consensus;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.layer.LayeredConnection;
import io.fizeau.core.layer.Refusals;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.link.LinkClient;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * A group that listens: its clients, and its members, which run here or in processes of their own. Member 0 always runs here. Used by the thread
 * that polls the node, or by the transport's own threads; see {@link Members}. {@link #onEnded} and {@link #close()} are for any thread.
 */
final class Group implements Members.Front {
    /** Members need the time now and then, also if nothing comes. */
    private static final long TICK_NS = TimeUnit.MICROSECONDS.toNanos(100);

    /** The same where a thread has to be woken for it. */
    private static final long THREAD_TICK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final ReplicationLayer layer;
    private final Settings options;
    private final GroupSettings settings;
    private final ReplicatedNode node;
    private final Node below;
    private final NodeContext context;
    private final ConnectionHandler handler;
    final boolean isThreaded; // the transport calls by threads of its own, which may be kept waiting
    private final Members members;
    private final Refusals.Tally tally = new Refusals.Tally();
    private final LogMemory logMemory;
    final Optional<GroupTrace> trace;
    /** Distinguishes this cluster's logs from those of any other. */
    private final long clusterId = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);

    private final RemoteLeader remote = new RemoteLeader();
    private final List<MemberProcess> processes = new ArrayList<>();
    private Path logs = Path.of(""); // of the processes

    private final Long2ObjectHashMap<GroupConnection> clients = new Long2ObjectHashMap<>();
    /** Those whose user has refused a message. */
    private final List<GroupConnection> waiting = new ArrayList<>();
    /** Those with messages that no leader has taken yet, in the order in which they came. */
    private final ArrayDeque<GroupConnection> proposing = new ArrayDeque<>();
    /** Those whose connection has closed, and whose user does not know it yet. */
    private final Queue<GroupConnection> ended = new ConcurrentLinkedQueue<>();
    /** All of them, for the thread that closes the group. */
    private final Set<GroupConnection> open = ConcurrentHashMap.newKeySet();

    /** Beside the one of this process, and that of the clients. */
    private int farHosts;

    private long connected;
    /** The ballot of the leader; below -1 for a member that leads elsewhere. */
    private long led = -1;

    private long forwardedNs;
    private long tickedNs;
    private volatile boolean isOver;

    Group(final ReplicatedNode node, final ConnectionHandler handler) {
        this.layer = node.layer;
        this.options = node.settings;
        this.settings = node.group;
        this.node = node;
        this.logMemory = layer.newLogMemory(settings);
        this.below = node.below;
        this.context = node.context;
        this.handler = handler;
        this.isThreaded = Members.isThreaded(node.promised);
        this.members = new Members(settings, node.promised, below, context, this);
        this.trace = ReplicationLayer.isEachInAProcess(options) // which would leave most out
                ? Optional.empty()
                : GroupTrace.open(layer.name(), settings, context);
    }

    /** Where clients connect, and beside it a place for each member. */
    Listener listen(final Address address) {
        try {
            final Listener listener = below.listen(address, new LayeredConnection.Accepting(this::newClient));
            final Optional<LinkClient> link =
                    listener.address() instanceof HostPort ? LinkClient.ofThisProcess() : Optional.empty();
            farHosts = link.map(all -> Math.max(0, all.hosts().size() - 2)).orElse(0);
            // Only our own protocols have members in other processes.
            final List<List<String>> hosts = farHosts > 0 && !layer.isOwnProtocol()
                    ? List.of()
                    : link.map(all -> all.members(settings.members())).orElse(List.of());
            final List<Address> addresses = new ArrayList<>();
            for (int self = 0; self < settings.members(); self++) {
                final Address own = hosts.isEmpty()
                        ? beside(listener.address(), self + 1)
                        : new HostPort(hosts.get(self).get(self), 0);
                final List<Address> before = new ArrayList<>();
                for (int other = 0; other < self; other++) {
                    before.add(
                            !hosts.isEmpty() && addresses.get(other) instanceof HostPort listening
                                    ? new HostPort(hosts.get(self).get(other), listening.port())
                                    : addresses.get(other));
                }
                addresses.add(start(self, own, before));
            }
            if (isThreaded) {
                members.start(this::tick);
            }
            if (!processes.isEmpty()) {
                members.start(this::restartProcesses);
            }
            return tally.around(listener);
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private Address start(final int self, final Address own, final List<Address> before) {
        final boolean isInFile = options.get(ReplicationLayer.STORAGE) == ReplicationLayer.Storage.FILE;
        final int host = layer.isOwnProtocol() ? self % (farHosts + 1) : 0;
        if (self > 0 && (ReplicationLayer.isEachInAProcess(options) || host > 0)) {
            final Path log = isInFile ? logFile(self) : Path.of("");
            final MemberProcess process = MemberProcess.start(
                    context.spec(), clusterId, self, log, host == 0 ? MemberProcess.HERE : host + 1, own, before);
            processes.add(process);
            return process.address();
        }
        for (int other = 0; other < self; other++) {
            members.introduce(self, other, before.get(other));
        }
        final LogStorage storage = isInFile ? FileStorage.temporary(clusterId, self) : LogStorage.MEMORY;
        return members.start(layer, self, storage, own);
    }

    private Path logFile(final int self) {
        return logs().resolve("member-" + self + ".log");
    }

    private Path logs() {
        if (logs.toString().isEmpty()) {
            try {
                logs = Files.createTempDirectory("fizeau-logs-");
                FileStorage.fsyncParent(logs);
            } catch (final IOException e) {
                throw TransportException.badRequest("no room for the logs of the members: " + e.getMessage(), e);
            }
        }
        return logs;
    }

    private static Address beside(final Address address, final int number) {
        if (address instanceof HostPort socket) {
            return new HostPort(socket.host(), 0);
        }
        if (address instanceof Channel channel) {
            return new Channel(channel.uri(), channel.streamId() + number);
        }
        return new LocalPath(address.text() + '.' + number);
    }

    /** Where nobody polls the node. */
    private void tick() {
        while (!isOver) {
            advance(true);
            LockSupport.parkNanos(THREAD_TICK_NS);
        }
    }

    /** A member whose process ends comes back with what its file has kept. Without one it does not know its promises, and stays away. */
    private void restartProcesses() {
        final List<MemberProcess> watched = new ArrayList<>(processes);
        while (!members.isOver()) {
            for (final MemberProcess process : List.copyOf(watched)) {
                if (process.hasEnded() && !members.isOver()) {
                    try {
                        process.restart();
                    } catch (final TransportException e) {
                        watched.remove(process);
                        onError(e);
                    }
                }
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    /**
     * Lets the members do what there is to do.
     *
     * @param isDue whether something has come; else they are only told the time.
     * @return how many messages were handed to the user again that had been refused.
     */
    int advance(final boolean isDue) {
        final long nowNs = System.nanoTime();
        return isDue || nowNs - tickedNs >= TICK_NS || !ended.isEmpty() ? advance(nowNs) : 0;
    }

    private int advance(final long nowNs) {
        synchronized (members) {
            if (isOver) {
                return 0;
            }
            tickedNs = nowNs;
            propose(nowNs);
            members.advance(nowNs);
            int work = 0;
            for (int i = waiting.size() - 1; i >= 0; i--) {
                final GroupConnection client = waiting.get(i);
                work += client.handOut();
                if (!client.isWaiting()) {
                    waiting.remove(i);
                }
            }
            for (GroupConnection client = ended.poll(); client != null; client = ended.poll()) {
                client.endIfDelivered();
            }
            return work;
        }
    }

    /** After an election, everything that was not yet delivered is proposed again; and now and then what was sent to a leader elsewhere. */
    private void propose(final long nowNs) {
        final int here = members.leader();
        final Replica first = members.member(0);
        remote.member = here < 0 && first != null ? first.leader() : -1;
        final Replica local = here < 0 ? null : members.member(here);
        final long now = local == null ? -2L - remote.member : local.ballotLed();
        final boolean isOverdue = remote.member > 0 && nowNs - forwardedNs > settings.timeoutNs() / 4;
        if (now != -1 && (now != led || isOverdue)) {
            led = now;
            forwardedNs = nowNs;
            clients.values().forEach(GroupConnection::proposeAnew);
        }
        try {
            while (now != -1
                    && !members.stands(here)
                    && !proposing.isEmpty()
                    && proposing.getFirst().propose(local == null ? remote : local)) {
                proposing.removeFirst();
            }
        } catch (final TransportException e) {
            members.retire(here, e);
        }
    }

    @Override
    public void onCommitted(final long client, final long sequence) {
        final GroupConnection connection = clients.get(client);
        if (connection != null) {
            connection.onCommitted(sequence);
        }
    }

    @Override
    public void onSessionExpired(final long client) {
        final GroupConnection connection = clients.remove(client);
        if (connection != null) {
            clients.put(++connected, connection);
            if (trace.isPresent()) {
                trace.get().onSessionRenewed(client, connected);
            }
            connection.renewSession(connected);
        }
    }

    @Override
    public void onProgress() {
        advance(System.nanoTime());
    }

    @Override
    public void onSent(final int to, final DirectBuffer message, final int length) {
        if (trace.isPresent()) {
            trace.get().onSent(to, message, length);
        }
    }

    @Override
    public void onReceived(final int member, final DirectBuffer message, final int offset, final int length) {
        if (trace.isPresent()) {
            trace.get().onReceived(member, message, offset, length);
        }
    }

    /** {@return whether nothing more will be committed} */
    boolean isClosing() {
        return members.isOver();
    }

    /** {@return what threads hold while they use the group} */
    Object lock() {
        return members;
    }

    int poll(final int limit) {
        return node.poll(limit);
    }

    void onError(final Throwable error) {
        context.errors().onError(error);
    }

    /** See {@link LogMemory#reserve}. */
    void reserveLogs(final int commandBytes) {
        logMemory.reserve(commandBytes, settings.members() - processes.size());
    }

    void add(final GroupConnection client) {
        proposing.add(client);
    }

    void await(final GroupConnection client) {
        waiting.add(client);
    }

    /** By any thread. */
    void onEnded(final GroupConnection client) {
        ended.add(client);
    }

    void remove(final GroupConnection client, final long id) {
        clients.remove(id);
        open.remove(client);
    }

    /** {@return the members that run here, for tests} */
    Members members() {
        return members;
    }

    /** {@return the processes of the members that have one, for tests that end them} */
    List<MemberProcess> processes() {
        return List.copyOf(processes);
    }

    /** The node below is about to close. By any thread. */
    void end() {
        members.end();
    }

    /** Tells all users that it is over, and frees what the members have on the disk. To be called when the node below is closed. */
    void close() {
        synchronized (members) {
            if (isOver) {
                return;
            }
            isOver = true;
            open.forEach(GroupConnection::end);
        }
        logMemory.close();
        members.close();
        trace.ifPresent(GroupTrace::close);
        processes.forEach(MemberProcess::close);
        if (!logs.toString().isEmpty()) {
            try {
                for (int self = 1; self < settings.members(); self++) {
                    FileStorage.delete(logFile(self), clusterId, self);
                }
                Files.deleteIfExists(logs);
            } catch (final DirectoryNotEmptyException e) {
                // It holds files that this cluster did not create.
            } catch (final IOException e) {
                onError(e);
            }
        }
    }

    private GroupConnection newClient() {
        synchronized (members) {
            final GroupConnection client = new GroupConnection(
                    this, ++connected, settings, handler, new Refusals(layer.name(), context, tally));
            clients.put(connected, client);
            open.add(client);
            return client;
        }
    }

    /** Passes commands to the member that leads in another process. */
    private final class RemoteLeader implements Replica {
        private int member = -1;

        @Override
        public Proposal propose(
                final long client,
                final long sequence,
                final DirectBuffer command,
                final int offset,
                final int length) {
            return members.forward(member, client, sequence, command, offset, length) ? Proposal.TAKEN : Proposal.BUSY;
        }

        @Override
        public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
            throw new IllegalStateException("it runs elsewhere");
        }

        @Override
        public void onTick(final long timeNs) {
            // It has its own time.
        }

        @Override
        public long ballotLed() {
            return -1;
        }
    }
}
