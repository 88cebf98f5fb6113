package io.fizeau.transports.consensus;

import io.fizeau.core.error.TransportException;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Codec for MicroRaft messages: type, sender, term, up to five numeric fields, and entries with term, length and
 * content. Entry indices follow from the previous log index. Not thread-safe.
 */
final class MicroRaftCodec {
    private static final int APPEND = 1;
    private static final int APPEND_SUCCESS = 2;
    private static final int APPEND_FAILURE = 3;
    private static final int PRE_VOTE = 4;
    private static final int PRE_VOTE_RESPONSE = 5;
    private static final int VOTE = 6;
    private static final int VOTE_RESPONSE = 7;

    private static final int SENDER_OFFSET = 4;
    private static final int TERM_OFFSET = 8;
    private static final int FIELD_1_OFFSET = 16;
    private static final int FIELD_2_OFFSET = 24;
    private static final int FIELD_3_OFFSET = 32;
    private static final int FIELD_4_OFFSET = 40;
    private static final int FIELD_5_OFFSET = 48;
    private static final int ENTRIES_OFFSET = 56;
    private static final int ENTRY_LENGTH_OFFSET = 4;
    private static final int ENTRY_HEADER_BYTES = 8;

    private final RaftModelFactory factory = new DefaultRaftModelFactory();
    private final String groupId;
    private final List<? extends RaftEndpoint> endpoints;

    MicroRaftCodec(final String groupId, final List<? extends RaftEndpoint> endpoints) {
        this.groupId = groupId;
        this.endpoints = endpoints;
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
        if (message instanceof AppendEntriesSuccessResponse success) {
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
                        .setGroupId(groupId)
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
                        .setGroupId(groupId)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogIndex(field1)
                        .setQuerySequenceNumber(field2)
                        .setFlowControlSequenceNumber(field3)
                        .build();
            case APPEND_FAILURE ->
                factory.createAppendEntriesFailureResponseBuilder()
                        .setGroupId(groupId)
                        .setSender(sender)
                        .setTerm(term)
                        .setExpectedNextIndex(field1)
                        .setQuerySequenceNumber(field2)
                        .setFlowControlSequenceNumber(field3)
                        .build();
            case PRE_VOTE ->
                factory.createPreVoteRequestBuilder()
                        .setGroupId(groupId)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogTerm((int) field1)
                        .setLastLogIndex(field2)
                        .build();
            case PRE_VOTE_RESPONSE ->
                factory.createPreVoteResponseBuilder()
                        .setGroupId(groupId)
                        .setSender(sender)
                        .setTerm(term)
                        .setGranted(field1 != 0)
                        .build();
            case VOTE ->
                factory.createVoteRequestBuilder()
                        .setGroupId(groupId)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogTerm((int) field1)
                        .setLastLogIndex(field2)
                        .setSticky(field3 != 0)
                        .build();
            case VOTE_RESPONSE ->
                factory.createVoteResponseBuilder()
                        .setGroupId(groupId)
                        .setSender(sender)
                        .setTerm(term)
                        .setGranted(field1 != 0)
                        .build();
            default -> throw unsupported("type " + type);
        };
    }

    private List<LogEntry> readEntries(
            final DirectBuffer buffer, final int offset, final int endOffset, final long firstIndex) {
        final List<LogEntry> entries = new ArrayList<>();
        for (int position = offset; position < endOffset; ) {
            final byte[] content = new byte[buffer.getInt(position + ENTRY_LENGTH_OFFSET)];
            buffer.getBytes(position + ENTRY_HEADER_BYTES, content);
            entries.add(factory.createLogEntryBuilder()
                    .setIndex(firstIndex + entries.size())
                    .setTerm(buffer.getInt(position))
                    .setOperation(content)
                    .build());
            position += ENTRY_HEADER_BYTES + content.length;
        }
        return entries;
    }
}
