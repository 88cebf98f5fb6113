package io.fizeau.transports.datagram.trace;

import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import java.nio.ByteOrder;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * The events of one side of a connection in chronological order. The records are immutable, although an active recorder
 * may share the buffer. Thread-safe.
 *
 * @param header identifies the connection and side.
 * @param records the encoded records; must not be modified.
 * @param size the number of records.
 * @param droppedCount the number of records dropped because the buffer was full; may be stale while recording.
 */
public record Trace(TraceHeader header, DirectBuffer records, int size, long droppedCount) {
    static final int RECORD_BYTES = 32;
    static final int TIMESTAMP_OFFSET = 0;
    static final int NUMBER_OFFSET = 8;
    static final int SEQUENCE_OFFSET = 16;
    static final int LENGTH_OFFSET = 24;
    static final int EVENT_OFFSET = 28;

    /**
     * The events, indexed by code. The code is the ordinal and is part of the file format: new events must be appended,
     * and any other change needs a new format version.
     */
    private static final List<DatagramTraceEvent> EVENTS = List.of(DatagramTraceEvent.values());

    /** Returns the timestamp of a record, on the clock that the header identifies. */
    public long timestampNs(final int index) {
        return records.getLong(index * RECORD_BYTES + TIMESTAMP_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the event of a record. */
    public DatagramTraceEvent event(final int index) {
        return EVENTS.get(records.getInt(index * RECORD_BYTES + EVENT_OFFSET, ByteOrder.LITTLE_ENDIAN));
    }

    /** Returns the event-specific number of a record. */
    public long number(final int index) {
        return records.getLong(index * RECORD_BYTES + NUMBER_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the segment sequence number of a record, or -1. */
    public long sequence(final int index) {
        return records.getLong(index * RECORD_BYTES + SEQUENCE_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the length of a record's payload in bytes, or an event-specific value. */
    public int length(final int index) {
        return records.getInt(index * RECORD_BYTES + LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    @SuppressWarnings("EnumOrdinal") // hot path; the ordinals are part of the versioned file format
    static int code(final DatagramTraceEvent event) {
        return event.ordinal();
    }

    static boolean isValidCode(final int code) {
        return code >= 0 && code < EVENTS.size();
    }
}
