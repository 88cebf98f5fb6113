package io.fizeau.transports.consensus;

import io.fizeau.core.error.TransportException;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Codec for MicroRaft messages: type, sender, term, up to five numeric fields, and entries with term, length and
 * content. Entry indices follow from the previous log index. Not thread-safe.
 */
final class MicroRaftCodec {
    static final String GROUP_ID = "fizeau";

    private static final int APPEND = 1;
    private static final int APPEND_SUCCESS = 2;
    private static final int APPEND_FAILURE = 3;
    private static final int PRE_VOTE = 4;
    private static final int PRE_VOTE_RESPONSE = 5;
    private static final int VOTE = 6;
    private static final int VOTE_RESPONSE = 7;
    private static final int SNAPSHOT = 8;
    private static final int SNAPSHOT_RESPONSE = 9;

    private static final int SENDER_OFFSET = 4;
    private static final int TERM_OFFSET = 8;
    private static final int FIELD_1_OFFSET = 16;
    private static final int FIELD_2_OFFSET = 24;
    private static final int FIELD_3_OFFSET = 32;
    private static final int FIELD_4_OFFSET = 40;
    private static final int FIELD_5_OFFSET = 48;
    private static final int ENTRIES_OFFSET = 56;
    // A snapshot request has four more fields instead of entries.
    private static final int IS_LEADER_OFFSET = ENTRIES_OFFSET;
    private static final int SNAPSHOTTED_MASK_OFFSET = 60;
    private static final int CHUNK_INDEX_OFFSET = 64;
    private static final int CHUNK_OFFSET = 68;
    private static final int NO_CHUNK = -1;
    private static final int ENTRY_LENGTH_OFFSET = 4;
    private static final int ENTRY_HEADER_BYTES = 8;

    private final RaftModelFactory factory = new DefaultRaftModelFactory();
    private final ClusterSettings settings;
    private final List<RaftEndpoint> endpoints;
    private final RaftGroupMembersView members;

    MicroRaftCodec(final ClusterSettings settings) {
        this.settings = settings;
        this.endpoints = IntStream.range(0, settings.nodeCount())
                .<RaftEndpoint>mapToObj(MicroRaftEndpoint::new)
                .toList();
        this.members = factory.createRaftGroupMembersViewBuilder()
                .setLogIndex(0)
                .setMembers(endpoints)
                .setVotingMembers(endpoints)
                .build();
    }

    RaftModelFactory factory() {
        return factory;
    }

    /** Returns the membership, which never changes. */
    RaftGroupMembersView members() {
        return members;
    }

    LogEntry entry(final long index, final int term, final byte[] content) {
        return factory.createLogEntryBuilder()
                .setIndex(index)
                .setTerm(term)
                .setOperation(content)
                .build();
    }

    SnapshotChunk chunk(
            final long index, final int term, final int chunkIndex, final int chunkCount, final byte[] content) {
        return factory.createSnapshotChunkBuilder()
                .setIndex(index)
                .setTerm(term)
                .setSnapshotChunkIndex(chunkIndex)
                .setSnapshotChunkCount(chunkCount)
                .setOperation(content)
                .setGroupMembersView(members)
                .build();
    }

    /** Splits a snapshot into chunks that each fit into a message. */
    List<byte[]> split(final DirectBuffer state, final int length) {
        final int chunkBytes = settings.maxMessageBytes() - CHUNK_OFFSET;
        final List<byte[]> chunks = new ArrayList<>();
        for (int offset = 0; offset < length; offset += chunkBytes) {
            chunks.add(copy(state, offset, Math.min(chunkBytes, length - offset)));
        }
        return chunks;
    }

    static DirectBuffer join(final Collection<byte[]> chunks) {
        final ByteArrayOutputStream state = new ByteArrayOutputStream();
        chunks.forEach(state::writeBytes);
        return new UnsafeBuffer(state.toByteArray());
    }

    static byte[] copy(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    /**
     * Encodes a message and returns its length. Entries that do not fit are omitted, and MicroRaft sends them in a
     * later request.
     */
    int write(final RaftMessage message, final MutableDirectBuffer buffer) {
        buffer.putInt(SENDER_OFFSET, endpoints.indexOf(message.getSender()));
        buffer.putLong(TERM_OFFSET, message.getTerm());
        if (message instanceof AppendEntriesRequest append) {
            putHeader(
                    buffer, APPEND, append.getPreviousLogTerm(), append.getPreviousLogIndex(), append.getCommitIndex());
            buffer.putLong(FIELD_4_OFFSET, append.getQuerySequenceNumber());
            buffer.putLong(FIELD_5_OFFSET, append.getFlowControlSequenceNumber());
            return writeEntries(append.getLogEntries(), buffer);
        }
        if (message instanceof InstallSnapshotRequest request) {
            return writeSnapshotRequest(request, buffer);
        }
        if (message instanceof InstallSnapshotResponse response) {
            putHeader(
                    buffer,
                    SNAPSHOT_RESPONSE,
                    response.getSnapshotIndex(),
                    response.getRequestedSnapshotChunkIndex(),
                    0);
            buffer.putLong(FIELD_4_OFFSET, response.getQuerySequenceNumber());
            buffer.putLong(FIELD_5_OFFSET, response.getFlowControlSequenceNumber());
        } else if (message instanceof AppendEntriesSuccessResponse success) {
            putHeader(
                    buffer,
                    APPEND_SUCCESS,
                    success.getLastLogIndex(),
                    success.getQuerySequenceNumber(),
                    success.getFlowControlSequenceNumber());
        } else if (message instanceof AppendEntriesFailureResponse failure) {
            putHeader(
                    buffer,
                    APPEND_FAILURE,
                    failure.getExpectedNextIndex(),
                    failure.getQuerySequenceNumber(),
                    failure.getFlowControlSequenceNumber());
        } else if (message instanceof PreVoteRequest request) {
            putHeader(buffer, PRE_VOTE, request.getLastLogTerm(), request.getLastLogIndex(), 0);
        } else if (message instanceof PreVoteResponse response) {
            putHeader(buffer, PRE_VOTE_RESPONSE, response.isGranted() ? 1 : 0, 0, 0);
        } else if (message instanceof VoteRequest request) {
            putHeader(buffer, VOTE, request.getLastLogTerm(), request.getLastLogIndex(), request.isSticky() ? 1 : 0);
        } else if (message instanceof VoteResponse response) {
            putHeader(buffer, VOTE_RESPONSE, response.isGranted() ? 1 : 0, 0, 0);
        } else {
            throw unsupported(message.getClass().getSimpleName());
        }
        return ENTRIES_OFFSET;
    }

    private int writeSnapshotRequest(final InstallSnapshotRequest request, final MutableDirectBuffer buffer) {
        putHeader(
                buffer,
                SNAPSHOT,
                request.getSnapshotIndex(),
                request.getSnapshotTerm(),
                request.getTotalSnapshotChunkCount());
        buffer.putLong(FIELD_4_OFFSET, request.getQuerySequenceNumber());
        buffer.putLong(FIELD_5_OFFSET, request.getFlowControlSequenceNumber());
        buffer.putInt(IS_LEADER_OFFSET, request.isSenderLeader() ? 1 : 0);
        buffer.putInt(
                SNAPSHOTTED_MASK_OFFSET,
                request.getSnapshottedMembers().stream()
                        .mapToInt(member -> 1 << endpoints.indexOf(member))
                        .sum());
        final SnapshotChunk chunk = request.getSnapshotChunk();
        final byte[] content = chunk == null ? new byte[0] : (byte[]) chunk.getOperation();
        buffer.putInt(CHUNK_INDEX_OFFSET, chunk == null ? NO_CHUNK : chunk.getSnapshotChunkIndex());
        buffer.putBytes(CHUNK_OFFSET, content);
        return CHUNK_OFFSET + content.length;
    }

    private InstallSnapshotRequest.InstallSnapshotRequestBuilder readSnapshotRequest(
            final DirectBuffer buffer, final int offset, final int length) {
        final long index = buffer.getLong(offset + FIELD_1_OFFSET);
        final int term = (int) buffer.getLong(offset + FIELD_2_OFFSET);
        final int chunkCount = (int) buffer.getLong(offset + FIELD_3_OFFSET);
        final int chunkIndex = buffer.getInt(offset + CHUNK_INDEX_OFFSET);
        final int snapshottedMask = buffer.getInt(offset + SNAPSHOTTED_MASK_OFFSET);
        return factory.createInstallSnapshotRequestBuilder()
                .setSnapshotIndex(index)
                .setSnapshotTerm(term)
                .setTotalSnapshotChunkCount(chunkCount)
                .setQuerySequenceNumber(buffer.getLong(offset + FIELD_4_OFFSET))
                .setFlowControlSequenceNumber(buffer.getLong(offset + FIELD_5_OFFSET))
                .setSenderLeader(buffer.getInt(offset + IS_LEADER_OFFSET) != 0)
                .setGroupMembersView(members)
                .setSnapshottedMembers(endpoints.stream()
                        .filter(member -> (snapshottedMask & 1 << endpoints.indexOf(member)) != 0)
                        .toList())
                .setSnapshotChunk(
                        chunkIndex == NO_CHUNK
                                ? null
                                : chunk(
                                        index,
                                        term,
                                        chunkIndex,
                                        chunkCount,
                                        copy(buffer, offset + CHUNK_OFFSET, length - CHUNK_OFFSET)));
    }

    private static void putHeader(
            final MutableDirectBuffer buffer, final int type, final long field1, final long field2, final long field3) {
        buffer.putInt(0, type);
        buffer.putLong(FIELD_1_OFFSET, field1);
        buffer.putLong(FIELD_2_OFFSET, field2);
        buffer.putLong(FIELD_3_OFFSET, field3);
    }

    private static int writeEntries(final List<LogEntry> entries, final MutableDirectBuffer buffer) {
        int position = ENTRIES_OFFSET;
        for (final LogEntry entry : entries) {
            if (!(entry.getOperation() instanceof byte[] content)) {
                throw unsupported("a membership change");
            }
            if (position + ENTRY_HEADER_BYTES + content.length > buffer.capacity()) {
                break;
            }
            buffer.putInt(position, entry.getTerm());
            buffer.putInt(position + ENTRY_LENGTH_OFFSET, content.length);
            buffer.putBytes(position + ENTRY_HEADER_BYTES, content);
            position += ENTRY_HEADER_BYTES + content.length;
        }
        return position;
    }

    private static TransportException unsupported(final String feature) {
        return TransportException.badRequest(
                "MicroRaft tried to send " + feature + ", which this adapter does not support");
    }

    /** Decodes a message encoded by {@link #write}. */
    RaftMessage read(final DirectBuffer buffer, final int offset, final int length) {
        final RaftEndpoint sender = endpoints.get(buffer.getInt(offset + SENDER_OFFSET));
        final int term = (int) buffer.getLong(offset + TERM_OFFSET);
        final long field1 = buffer.getLong(offset + FIELD_1_OFFSET);
        final long field2 = buffer.getLong(offset + FIELD_2_OFFSET);
        final long field3 = buffer.getLong(offset + FIELD_3_OFFSET);
        final int type = buffer.getInt(offset);
        return switch (type) {
            case APPEND ->
                factory.createAppendEntriesRequestBuilder()
                        .setGroupId(GROUP_ID)
                        .setSender(sender)
                        .setTerm(term)
                        .setPreviousLogTerm((int) field1)
                        .setPreviousLogIndex(field2)
                        .setCommitIndex(field3)
                        .setQuerySequenceNumber(buffer.getLong(offset + FIELD_4_OFFSET))
                        .setFlowControlSequenceNumber(buffer.getLong(offset + FIELD_5_OFFSET))
                        .setLogEntries(readEntries(buffer, offset + ENTRIES_OFFSET, offset + length, field2 + 1))
                        .build();
            case APPEND_SUCCESS ->
                factory.createAppendEntriesSuccessResponseBuilder()
                        .setGroupId(GROUP_ID)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogIndex(field1)
                        .setQuerySequenceNumber(field2)
                        .setFlowControlSequenceNumber(field3)
                        .build();
            case APPEND_FAILURE ->
                factory.createAppendEntriesFailureResponseBuilder()
                        .setGroupId(GROUP_ID)
                        .setSender(sender)
                        .setTerm(term)
                        .setExpectedNextIndex(field1)
                        .setQuerySequenceNumber(field2)
                        .setFlowControlSequenceNumber(field3)
                        .build();
            case PRE_VOTE ->
                factory.createPreVoteRequestBuilder()
                        .setGroupId(GROUP_ID)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogTerm((int) field1)
                        .setLastLogIndex(field2)
                        .build();
            case PRE_VOTE_RESPONSE ->
                factory.createPreVoteResponseBuilder()
                        .setGroupId(GROUP_ID)
                        .setSender(sender)
                        .setTerm(term)
                        .setGranted(field1 != 0)
                        .build();
            case VOTE ->
                factory.createVoteRequestBuilder()
                        .setGroupId(GROUP_ID)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogTerm((int) field1)
                        .setLastLogIndex(field2)
                        .setSticky(field3 != 0)
                        .build();
            case VOTE_RESPONSE ->
                factory.createVoteResponseBuilder()
                        .setGroupId(GROUP_ID)
                        .setSender(sender)
                        .setTerm(term)
                        .setGranted(field1 != 0)
                        .build();
            case SNAPSHOT ->
                readSnapshotRequest(buffer, offset, length)
                        .setGroupId(GROUP_ID)
                        .setSender(sender)
                        .setTerm(term)
                        .build();
            case SNAPSHOT_RESPONSE ->
                factory.createInstallSnapshotResponseBuilder()
                        .setGroupId(GROUP_ID)
                        .setSender(sender)
                        .setTerm(term)
                        .setSnapshotIndex(field1)
                        .setRequestedSnapshotChunkIndex((int) field2)
                        .setQuerySequenceNumber(buffer.getLong(offset + FIELD_4_OFFSET))
                        .setFlowControlSequenceNumber(buffer.getLong(offset + FIELD_5_OFFSET))
                        .build();
            default -> throw unsupported("type " + type);
        };
    }

    private List<LogEntry> readEntries(
            final DirectBuffer buffer, final int offset, final int endOffset, final long firstIndex) {
        final List<LogEntry> entries = new ArrayList<>();
        for (int position = offset; position < endOffset; ) {
            final byte[] content =
                    copy(buffer, position + ENTRY_HEADER_BYTES, buffer.getInt(position + ENTRY_LENGTH_OFFSET));
            entries.add(entry(firstIndex + entries.size(), buffer.getInt(position), content));
            position += ENTRY_HEADER_BYTES + content.length;
        }
        return entries;
    }
}
