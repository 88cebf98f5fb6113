package io.fizeau.studies.consensus;

import io.fizeau.core.cluster.StateMachine;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The replicated state machine of the cluster suites: a fixed number of keys, each with a 64-bit value and a version that
 * counts its writes. Reads also pass through the log.
 *
 * <p>A command holds the operation (1 byte), the key (2 bytes) and the value (8 bytes). Any further bytes are padding, which is
 * replicated and logged. The response holds the key's version and value after the command. One thread executes commands; any
 * thread may call {@link #highestSequence()}.
 */
public final class KeyValueStore implements StateMachine {
    /** The number of keys. */
    public static final int KEY_COUNT = 256;
    /** The ID of the client that generates the load. */
    public static final long LOAD_CLIENT_ID = 1;

    /** The length of a command without padding. */
    public static final int MIN_COMMAND_BYTES = 1 + Short.BYTES + Long.BYTES;

    private static final byte GET = 0;
    private static final byte PUT = 1;
    private static final int KEY_OFFSET = 1;
    private static final int VALUE_OFFSET = KEY_OFFSET + Short.BYTES;
    private static final int RECORD_BYTES = 2 * Long.BYTES;
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    /** The version and the value of each key. */
    private final UnsafeBuffer records = new UnsafeBuffer(new byte[KEY_COUNT * RECORD_BYTES]);

    private final AtomicLong highestSequence = new AtomicLong(-1);

    /** Encodes a read at offset 0. */
    public static void encodeGet(final MutableDirectBuffer command, final int key) {
        command.putByte(0, GET);
        command.putShort(KEY_OFFSET, (short) key, ORDER);
    }

    /** Encodes a write at offset 0. */
    public static void encodePut(final MutableDirectBuffer command, final int key, final long value) {
        command.putByte(0, PUT);
        command.putShort(KEY_OFFSET, (short) key, ORDER);
        command.putLong(VALUE_OFFSET, value, ORDER);
    }

    /** Returns the version in a response: the number of writes to the key. */
    public static long version(final DirectBuffer response, final int offset) {
        return response.getLong(offset, ORDER);
    }

    /** Returns the value in a response; 0 if the key was never written. */
    public static long value(final DirectBuffer response, final int offset) {
        return response.getLong(offset + Long.BYTES, ORDER);
    }

    /** Returns the load client's highest sequence number that this node has applied, directly or through a snapshot; -1 for none. */
    public long highestSequence() {
        return highestSequence.get();
    }

    /** Returns a hash of all versions and values. On another thread, it is meaningful only while no write is executed. */
    public int checksum() {
        return Arrays.hashCode(records.byteArray());
    }

    @Override
    public int execute(
            final long clientId,
            final long sequence,
            final DirectBuffer command,
            final int offset,
            final int length,
            final MutableDirectBuffer response) {
        final int record = Math.floorMod(command.getShort(offset + KEY_OFFSET, ORDER), KEY_COUNT) * RECORD_BYTES;
        if (command.getByte(offset) == PUT) {
            records.putLong(record, version(records, record) + 1, ORDER);
            records.putBytes(record + Long.BYTES, command, offset + VALUE_OFFSET, Long.BYTES);
        }
        if (clientId == LOAD_CLIENT_ID) {
            highestSequence.lazySet(Math.max(sequence, highestSequence.get()));
        }
        response.putBytes(0, records, record, RECORD_BYTES);
        return RECORD_BYTES;
    }

    @Override
    public int takeSnapshot(final MutableDirectBuffer buffer, final int offset) {
        buffer.putLong(offset, highestSequence.get(), ORDER);
        buffer.putBytes(offset + Long.BYTES, records, 0, records.capacity());
        return Long.BYTES + records.capacity();
    }

    @Override
    public void loadSnapshot(final DirectBuffer buffer, final int offset, final int length) {
        records.putBytes(0, buffer, offset + Long.BYTES, records.capacity());
        highestSequence.set(buffer.getLong(offset, ORDER));
    }
}
