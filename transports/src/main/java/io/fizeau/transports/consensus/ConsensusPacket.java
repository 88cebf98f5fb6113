package io.fizeau.transports.consensus;

import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A message between cluster nodes. All types share one little-endian header.
 * <table>
 * <caption>Header, 56 bytes</caption>
 * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
 * <tr><td>0</td><td>1</td><td>type</td></tr>
 * <tr><td>1</td><td>1</td><td>sender's node ID</td></tr>
 * <tr><td>2</td><td>1</td><td>flags</td></tr>
 * <tr><td>4</td><td>4</td><td>CRC-32C of all other bytes of the message</td></tr>
 * <tr><td>8</td><td>8</td><td>cluster tag</td></tr>
 * <tr><td>16</td><td>8</td><td>ballot</td></tr>
 * <tr><td>24, 32, 40, 48</td><td>8 each</td><td>the fields first, last, commit and stamp, whose meaning depends on the type</td></tr>
 * </table>
 *
 * <p>The body holds entries, each with ballot (8 bytes), length (4 bytes) and content, or a snapshot chunk. Not
 * thread-safe.
 */
final class ConsensusPacket {
    /**
     * A vote request (Paxos prepare). The field {@code first} is the first index to report; {@code last} and
     * {@code stamp} are the index and ballot of the candidate's last entry.
     */
    static final byte REQUEST_VOTE = 1;
    /**
     * A vote response (Paxos promise). The field {@code first} is the first index reported; {@code last},
     * {@code commit} and {@code stamp} are the voter's last index, commit index and ballot.
     */
    static final byte VOTE = 2;
    /**
     * Entries or a heartbeat from the leader. The field {@code first} is the first entry's index, {@code commit} is the
     * leader's commit index, and {@code stamp} is the send time.
     */
    static final byte APPEND = 3;
    /**
     * The response to {@link #APPEND}. The fields {@code first} and {@code last} are the accepted range, {@code commit}
     * is the follower's match index, and {@code stamp} is the echoed send time. The body is the follower's incarnation
     * number, which changes on each restart.
     */
    static final byte ACK = 4;
    /**
     * A snapshot chunk. The field {@code first} is the chunk's offset, {@code last} and {@code stamp} are the
     * snapshot's index and ballot, and {@code commit} is the snapshot's total length.
     */
    static final byte SNAPSHOT = 5;
    /**
     * The response to a snapshot chunk. The field {@code first} is the number of bytes received, and {@code last} is
     * the snapshot's index. A complete snapshot is acknowledged with an {@link #ACK} instead.
     */
    static final byte SNAPSHOT_ACK = 6;

    /** Flag: a pre-vote, which does not bind the voter. */
    static final int PRE_VOTE = 1;
    /** Flag: the vote is granted. */
    static final int GRANTED = 2;
    /** Flag: the voter has already compacted the entries that the candidate requests. */
    static final int CANDIDATE_BEHIND = 4;

    static final int HEADER_BYTES = 56;
    static final int ENTRY_HEADER_BYTES = 12;

    private static final int SENDER_OFFSET = 1;
    private static final int FLAGS_OFFSET = 2;
    private static final int CRC_OFFSET = 4;
    private static final int CLUSTER_TAG_OFFSET = 8;
    private static final int BALLOT_OFFSET = 16;
    private static final int FIRST_OFFSET = 24;
    private static final int LAST_OFFSET = 32;
    private static final int COMMIT_OFFSET = 40;
    private static final int STAMP_OFFSET = 48;
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    final UnsafeBuffer buffer;
    int length;

    private final byte[] array;
    private final CRC32C crc = new CRC32C();

    ConsensusPacket(final int maxBytes) {
        this.array = new byte[maxBytes];
        this.buffer = new UnsafeBuffer(array);
    }

    ConsensusPacket begin(
            final byte type, final int sender, final int flags, final long clusterTag, final long ballot) {
        buffer.putByte(0, type);
        buffer.putByte(SENDER_OFFSET, (byte) sender);
        buffer.putShort(FLAGS_OFFSET, (short) flags, ORDER);
        buffer.putLong(CLUSTER_TAG_OFFSET, clusterTag, ORDER);
        buffer.putLong(BALLOT_OFFSET, ballot, ORDER);
        length = HEADER_BYTES;
        return this;
    }

    void setFlag(final int setFlag) {
        buffer.putShort(FLAGS_OFFSET, (short) (buffer.getShort(FLAGS_OFFSET, ORDER) | setFlag), ORDER);
    }

    ConsensusPacket withFields(final long first, final long last, final long commit, final long stamp) {
        buffer.putLong(FIRST_OFFSET, first, ORDER);
        buffer.putLong(LAST_OFFSET, last, ORDER);
        buffer.putLong(COMMIT_OFFSET, commit, ORDER);
        buffer.putLong(STAMP_OFFSET, stamp, ORDER);
        return this;
    }

    /** Returns whether another entry of this length fits. */
    boolean hasRoomFor(final int contentBytes) {
        return length + ENTRY_HEADER_BYTES + contentBytes <= array.length;
    }

    void addEntry(final long ballot, final DirectBuffer content, final int contentBytes) {
        buffer.putLong(length, ballot, ORDER);
        buffer.putInt(length + Long.BYTES, contentBytes, ORDER);
        buffer.putBytes(length + ENTRY_HEADER_BYTES, content, 0, contentBytes);
        length += ENTRY_HEADER_BYTES + contentBytes;
    }

    void add(final DirectBuffer content, final int offset, final int contentBytes) {
        buffer.putBytes(length, content, offset, contentBytes);
        length += contentBytes;
    }

    void addIncarnation(final long incarnation) {
        buffer.putLong(length, incarnation, ORDER);
        length += Long.BYTES;
    }

    /** Returns the incarnation in the body of an ACK, or 0 if there is none. */
    long incarnation() {
        return length < HEADER_BYTES + Long.BYTES ? 0 : buffer.getLong(HEADER_BYTES, ORDER);
    }

    /** Writes the checksum. Call it last. */
    void writeChecksum() {
        buffer.putInt(CRC_OFFSET, checksum(), ORDER);
    }

    /** Copies a received message and returns whether its length, checksum and cluster tag are valid. */
    boolean read(final DirectBuffer source, final int offset, final int messageBytes, final long clusterTag) {
        if (messageBytes < HEADER_BYTES || messageBytes > array.length) {
            return false;
        }
        source.getBytes(offset, array, 0, messageBytes);
        length = messageBytes;
        return buffer.getInt(CRC_OFFSET, ORDER) == checksum()
                && buffer.getLong(CLUSTER_TAG_OFFSET, ORDER) == clusterTag;
    }

    byte type() {
        return buffer.getByte(0);
    }

    int sender() {
        return buffer.getByte(SENDER_OFFSET);
    }

    boolean hasFlag(final int flag) {
        return (buffer.getShort(FLAGS_OFFSET, ORDER) & flag) != 0;
    }

    long ballot() {
        return buffer.getLong(BALLOT_OFFSET, ORDER);
    }

    long first() {
        return buffer.getLong(FIRST_OFFSET, ORDER);
    }

    long last() {
        return buffer.getLong(LAST_OFFSET, ORDER);
    }

    long commit() {
        return buffer.getLong(COMMIT_OFFSET, ORDER);
    }

    long stamp() {
        return buffer.getLong(STAMP_OFFSET, ORDER);
    }

    /** Returns whether a complete entry starts at the position. */
    boolean hasEntry(final int position) {
        return position + ENTRY_HEADER_BYTES <= length
                && entryBytes(position) >= 0
                && entryBytes(position) <= length - position - ENTRY_HEADER_BYTES;
    }

    long entryBallot(final int position) {
        return buffer.getLong(position, ORDER);
    }

    int entryBytes(final int position) {
        return buffer.getInt(position + Long.BYTES, ORDER);
    }

    private int checksum() {
        crc.reset();
        crc.update(array, 0, CRC_OFFSET);
        crc.update(array, CLUSTER_TAG_OFFSET, length - CLUSTER_TAG_OFFSET);
        return (int) crc.getValue();
    }
}
