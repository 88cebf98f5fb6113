package io.fizeau.studies.consensus;

import io.fizeau.core.cluster.LeaderChannel;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A client that keeps reading from the leader that a fault deposes. The load client follows the new leader, so it would never
 * notice an old leader that answers reads without a quorum. A correct protocol leaves these reads unanswered. They count for
 * the linearizability check, but for no metric. Confined to the benchmark thread.
 */
final class StaleReadClient {
    private static final int READS_PER_ELECTION_TIMEOUT = 20;

    private final @Nullable LeaderChannel channel;
    private final CommandEncoder commands = new CommandEncoder(KeyValueStore.MIN_COMMAND_BYTES);
    private final long intervalNs;
    /** All reads, by sequence number. */
    private final List<ClientOperation> reads = new ArrayList<>();

    private int nodeId = LeaderChannel.NO_LEADER;
    private long nextReadNs;

    /** Connects to the cluster. The client does nothing if the protocol's client cannot select a node. */
    StaleReadClient(final ClusterFixture fixture) {
        this.intervalNs = fixture.setup().config().electionTimeoutNs() / READS_PER_ELECTION_TIMEOUT;
        this.channel = fixture.connectPinned(() -> nodeId, this::onResponse).orElse(null);
        if (channel == null) {
            fixture.report().add(ClusterFindings.STALE_READS_UNCHECKED);
        }
    }

    /** Starts reading from a node. */
    void start(final int leaderId) {
        nodeId = leaderId;
        nextReadNs = System.nanoTime();
    }

    void stop() {
        nodeId = LeaderChannel.NO_LEADER;
    }

    /**
     * Sends a read if one is due, and receives responses.
     *
     * @param key the key of the latest acknowledged write, which a deposed leader is the least likely to know.
     * @return the work count.
     */
    int poll(final long nowNs, final int key) {
        if (channel == null) {
            return 0;
        }
        if (nodeId != LeaderChannel.NO_LEADER && nowNs - nextReadNs >= 0) {
            nextReadNs = nowNs + intervalNs;
            reads.add(new ClientOperation(key, false, 0, nowNs, nowNs));
            final DirectBuffer command = commands.get(key);
            channel.send(reads.size() - 1L, command, 0, command.capacity());
        }
        return channel.poll(nowNs);
    }

    List<ClientOperation> reads() {
        return reads;
    }

    private void onResponse(final long sequence, final DirectBuffer response, final int offset, final int length) {
        final ClientOperation read = reads.get((int) sequence);
        if (!read.hasReturned) {
            read.complete(
                    System.nanoTime(), KeyValueStore.version(response, offset), KeyValueStore.value(response, offset));
        }
    }
}
