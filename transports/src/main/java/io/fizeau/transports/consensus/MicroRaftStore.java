package io.fizeau.transports.consensus;

import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * MicroRaft's persistent state in the same {@link LogStorage} as that of the other protocols, so that all have the same
 * durability. The membership is static and is not stored. Not thread-safe.
 */
final class MicroRaftStore implements RaftStore {
    private final ClusterNode node;
    private final LogStorage storage;
    private final MicroRaftCodec codec;
    private final UnsafeBuffer view = new UnsafeBuffer(new byte[0]);
    /** The chunks of the incomplete snapshots, by log index and chunk index. */
    private final TreeMap<Long, TreeMap<Integer, byte[]>> pendingChunks = new TreeMap<>();

    private long lastIndex;

    MicroRaftStore(final ClusterNode node, final MicroRaftCodec codec) {
        this.node = node;
        this.storage = node.storage();
        this.codec = codec;
    }

    /** Reads the stored state, which is empty at the first start. */
    RestoredRaftState restore() {
        final Recovery recovery = new Recovery();
        storage.recover(recovery);
        final RaftModelFactory factory = codec.factory();
        return new RestoredRaftState(
                factory.createRaftEndpointPersistentStateBuilder()
                        .setLocalEndpoint(new MicroRaftEndpoint(node.nodeId()))
                        .setVoting(true)
                        .build(),
                codec.members(),
                factory.createRaftTermPersistentStateBuilder()
                        .setTerm(recovery.term)
                        .setVotedFor(recovery.votedFor)
                        .build(),
                recovery.snapshot,
                List.copyOf(recovery.entries.values()));
    }

    @Override
    public void persistAndFlushLocalEndpoint(final RaftEndpointPersistentState endpoint) {
        // The log's header holds the node ID.
    }

    @Override
    public void persistAndFlushInitialGroupMembers(final RaftGroupMembersView members) {
        // The membership is static.
    }

    @Override
    public void persistAndFlushTerm(final RaftTermPersistentState state) {
        storage.writePromise(
                state.getTerm(),
                state.getVotedFor() instanceof MicroRaftEndpoint endpoint ? endpoint.nodeId() : ReplicatedLog.NONE);
        flush();
    }

    @Override
    public void persistLogEntries(final List<LogEntry> entries) {
        for (final LogEntry entry : entries) {
            view.wrap((byte[]) entry.getOperation());
            storage.writeEntry(entry.getIndex(), entry.getTerm(), view, view.capacity());
            lastIndex = entry.getIndex();
        }
    }

    /** Writes the snapshot and compacts the log once all chunks have arrived. */
    @Override
    public void persistSnapshotChunk(final SnapshotChunk chunk) {
        final Map<Integer, byte[]> chunks = pendingChunks.computeIfAbsent(chunk.getIndex(), index -> new TreeMap<>());
        chunks.put(chunk.getSnapshotChunkIndex(), (byte[]) chunk.getOperation());
        if (chunks.size() == chunk.getSnapshotChunkCount()) {
            final DirectBuffer state = MicroRaftCodec.join(chunks.values());
            pendingChunks.headMap(chunk.getIndex(), true).clear();
            node.output().flush();
            storage.writeSnapshot(chunk.getIndex(), chunk.getTerm(), lastIndex, state, state.capacity());
        }
    }

    /** Only moves the end of the log. The entry that is written next at this index truncates the stored ones. */
    @Override
    public void truncateLogEntriesFrom(final long index) {
        lastIndex = index - 1;
    }

    @Override
    public void truncateLogEntriesUntil(final long index) {
        // Writing the snapshot has compacted the log.
    }

    @Override
    public void deleteSnapshotChunks(final long index, final int chunkCount) {
        pendingChunks.remove(index);
    }

    @Override
    public void flush() {
        node.output().flush(); // the followers fsync in parallel with the leader
        storage.fsync();
    }

    /** Collects the stored records. */
    private final class Recovery implements LogStorage {
        private final TreeMap<Long, LogEntry> entries = new TreeMap<>();
        private int term;
        private @Nullable RaftEndpoint votedFor;
        private @Nullable SnapshotEntry snapshot;

        @Override
        public void writePromise(final long ballot, final int nodeId) {
            term = (int) ballot;
            votedFor = nodeId == ReplicatedLog.NONE ? null : new MicroRaftEndpoint(nodeId);
        }

        @Override
        public void writeEntry(final long index, final long ballot, final DirectBuffer content, final int length) {
            entries.tailMap(index).clear();
            entries.put(index, codec.entry(index, (int) ballot, MicroRaftCodec.copy(content, 0, length)));
            lastIndex = index;
        }

        @Override
        public void writeSnapshot(
                final long index,
                final long ballot,
                final long lastLogIndex,
                final DirectBuffer state,
                final int length) {
            final List<byte[]> parts = codec.split(state, length);
            snapshot = codec.factory()
                    .createSnapshotEntryBuilder()
                    .setIndex(index)
                    .setTerm((int) ballot)
                    .setGroupMembersView(codec.members())
                    .setSnapshotChunks(IntStream.range(0, parts.size())
                            .mapToObj(i -> codec.chunk(index, (int) ballot, i, parts.size(), parts.get(i)))
                            .toList())
                    .build();
        }
    }
}
