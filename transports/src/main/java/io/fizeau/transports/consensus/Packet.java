package io.fizeau.transports.consensus;

import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A message between members. All have the same header; numbers are little-endian.
 *
 * <table>
 * <caption>Header, 56 bytes</caption>
 * <tr><th>at</th><th>bytes</th><th>what</th></tr>
 * <tr><td>0</td><td>1</td><td>type</td></tr>
 * <tr><td>1</td><td>1</td><td>the member that sent it</td></tr>
 * <tr><td>2</td><td>1</td><td>flags</td></tr>
 * <tr><td>4</td><td>4</td><td>CRC-32C over everything from byte 8 on, and the first 4 bytes</td></tr>
 * <tr><td>8</td><td>8</td><td>group</td></tr>
 * <tr><td>16</td><td>8</td><td>ballot</td></tr>
 * <tr><td>24, 32, 40, 48</td><td>8 each</td><td>first, last, commit, stamp: by the type</td></tr>
 * </table>
 *
 * <p>Then come entries, each with its ballot (8 bytes), its length (4) and its content; or a piece of a snapshot. Used by one thread.
 */
final class Packet {
    /** Candidate to all: vote for me. first: from where to report entries; last, stamp: index and ballot of its own last one. */
    static final byte ASK = 1;
    /** The answer. last, commit: of the voter; first: the first entry reported; stamp: the voter's ballot. */
    static final byte VOTE = 2;
    /** Leader to follower. first: the first entry in it; commit: the leader's; stamp: when it was sent. */
    static final byte APPEND = 3;
    /**
     * The answer. first, last: what was accepted; commit: up to where the follower's log is the leader's; stamp: from the message. The body is
     * a number that the follower drew when it started.
     */
    static final byte ACK = 4;
    /** Leader to follower that is too far behind. first: where this piece begins; last, stamp: index and ballot; commit: all bytes. */
    static final byte SNAPSHOT = 5;
    /** Response to a chunk. first: bytes received; last: the snapshot's index. A complete snapshot gets an {@link #ACK} instead. */
    static final byte RECEIVED = 6;

    /** Member 0 to the leader: a client's command, which is the body. first: the client; last: the sequence. */
    static final byte FORWARD = 7;

    /** Only a question: the voter promises nothing. */
    static final int PRE = 1;
    /** Yes. */
    static final int GRANTED = 2;
    /** The voter no longer has the entries that the candidate asks for. */
    static final int BEHIND = 4;

    static final int BODY = 56;
    static final int ENTRY_HEADER = 12;

    private static final int SENDER = 1;
    private static final int FLAGS = 2;
    private static final int CRC = 4;
    private static final int GROUP = 8;
    private static final int BALLOT = 16;
    private static final int FIRST_INDEX = 24;
    private static final int LAST_INDEX = 32;
    private static final int COMMIT = 40;
    private static final int STAMP = 48;
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    final UnsafeBuffer bytes;
    int length;

    private final byte[] array;
    private final CRC32C crc = new CRC32C();

    Packet(final int maxBytes) {
        this.array = new byte[maxBytes];
        this.bytes = new UnsafeBuffer(array);
    }

    Packet begin(final byte type, final int sender, final int flags, final long group, final long ballot) {
        bytes.putByte(0, type);
        bytes.putByte(SENDER, (byte) sender);
        bytes.putShort(FLAGS, (short) flags, ORDER);
        bytes.putLong(GROUP, group, ORDER);
        bytes.putLong(BALLOT, ballot, ORDER);
        length = BODY;
        return this;
    }

    void flag(final int flag) {
        bytes.putShort(FLAGS, (short) (bytes.getShort(FLAGS, ORDER) | flag), ORDER);
    }

    Packet with(final long first, final long last, final long commit, final long stamp) {
        bytes.putLong(FIRST_INDEX, first, ORDER);
        bytes.putLong(LAST_INDEX, last, ORDER);
        bytes.putLong(COMMIT, commit, ORDER);
        bytes.putLong(STAMP, stamp, ORDER);
        return this;
    }

    /** {@return whether one more entry of this length fits} */
    boolean hasRoomFor(final int contentBytes) {
        return length + ENTRY_HEADER + contentBytes <= array.length;
    }

    void addEntry(final long ballot, final DirectBuffer content, final int contentBytes) {
        bytes.putLong(length, ballot, ORDER);
        bytes.putInt(length + Long.BYTES, contentBytes, ORDER);
        bytes.putBytes(length + ENTRY_HEADER, content, 0, contentBytes);
        length += ENTRY_HEADER + contentBytes;
    }

    void add(final DirectBuffer content, final int offset, final int contentBytes) {
        bytes.putBytes(length, content, offset, contentBytes);
        length += contentBytes;
    }

    void add(final long number) {
        bytes.putLong(length, number, ORDER);
        length += Long.BYTES;
    }

    /** {@return the number that the body begins with; 0 if there is none} */
    long number() {
        return length < BODY + Long.BYTES ? 0 : bytes.getLong(BODY, ORDER);
    }

    /** Writes the checksum, when all else is there. */
    void seal() {
        bytes.putInt(CRC, checksum(), ORDER);
    }

    /**
     * Copies a message that came.
     *
     * @return whether it is whole and of this group.
     */
    boolean read(final DirectBuffer from, final int offset, final int messageBytes, final long group) {
        if (messageBytes < BODY || messageBytes > array.length) {
            return false;
        }
        from.getBytes(offset, array, 0, messageBytes);
        length = messageBytes;
        return bytes.getInt(CRC, ORDER) == checksum() && bytes.getLong(GROUP, ORDER) == group;
    }

    byte type() {
        return bytes.getByte(0);
    }

    int sender() {
        return bytes.getByte(SENDER);
    }

    boolean has(final int flag) {
        return (bytes.getShort(FLAGS, ORDER) & flag) != 0;
    }

    long ballot() {
        return bytes.getLong(BALLOT, ORDER);
    }

    long first() {
        return bytes.getLong(FIRST_INDEX, ORDER);
    }

    long last() {
        return bytes.getLong(LAST_INDEX, ORDER);
    }

    long commit() {
        return bytes.getLong(COMMIT, ORDER);
    }

    long stamp() {
        return bytes.getLong(STAMP, ORDER);
    }

    /** {@return whether a whole entry begins at this place} */
    boolean hasEntry(final int at) {
        return at + ENTRY_HEADER <= length && entryBytes(at) >= 0 && entryBytes(at) <= length - at - ENTRY_HEADER;
    }

    long entryBallot(final int at) {
        return bytes.getLong(at, ORDER);
    }

    int entryBytes(final int at) {
        return bytes.getInt(at + Long.BYTES, ORDER);
    }

    private int checksum() {
        crc.reset();
        crc.update(array, 0, CRC);
        crc.update(array, GROUP, length - GROUP);
        return (int) crc.getValue();
    }
}
