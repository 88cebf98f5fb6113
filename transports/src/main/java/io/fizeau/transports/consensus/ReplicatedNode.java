package io.fizeau.transports.consensus;

import io.fizeau.core.address.Address;
import io.fizeau.core.layer.LayeredConnection;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A node whose listeners are groups. Connections from here are ordinary ones, with a shorter longest message. */
final class ReplicatedNode implements Node {
    final ReplicationLayer layer;
    final Settings settings;
    final GroupSettings group;
    final Guarantees promised;
    final Node below;
    final NodeContext context;
    private final List<Group> groups = new CopyOnWriteArrayList<>();
    private @Nullable Members joined;
    private volatile boolean isClosed;

    ReplicatedNode(
            final ReplicationLayer layer,
            final Settings settings,
            final GroupSettings group,
            final Guarantees promised,
            final Node below,
            final NodeContext context) {
        this.layer = layer;
        this.settings = settings;
        this.group = group;
        this.promised = promised;
        this.below = below;
        this.context = context;
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final Group made = new Group(this, handler);
        final Listener listener = made.listen(address);
        groups.add(made);
        return listener;
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final int maxMessageBytes = group.maxCommandBytes();
        final LayeredConnection connection = new LayeredConnection(handler) {
            @Override
            public int maxMessageBytes() {
                return maxMessageBytes;
            }
        };
        connection.bind(below.connect(address, connection));
        return connection;
    }

    /**
     * Runs one member of a group whose clients are connected elsewhere.
     *
     * @param storage its log, which this node closes.
     * @param own where it listens.
     * @param before where it finds each member before it.
     * @return where the others find it.
     */
    Address join(final int self, final LogStorage storage, final Address own, final List<Address> before) {
        final Members members = new Members(group, promised, below, context, null);
        for (int other = 0; other < self; other++) {
            members.introduce(self, other, before.get(other));
        }
        joined = members;
        return members.start(layer, self, storage, own);
    }

    @Override
    public int poll(final int limit) {
        int work = below.poll(limit);
        if (joined != null) {
            joined.advance(System.nanoTime());
        }
        for (int i = 0; i < groups.size() && !isClosed; i++) {
            work += groups.get(i).advance(work > 0);
        }
        return work;
    }

    /** {@return the groups that listen here, for tests} */
    List<Group> groups() {
        return groups;
    }

    @Override
    public void close() {
        isClosed = true;
        groups.forEach(Group::end);
        below.close();
        groups.forEach(Group::close);
        if (joined != null) {
            joined.close();
        }
    }
}
