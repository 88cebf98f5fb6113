package io.fizeau.bench.protocol;

import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.core.message.BenchmarkFrame;
import java.nio.ByteOrder;
import java.util.HexFormat;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A flyweight for the in-band control messages of a benchmark: see {@link ControlFrameType}.
 * They use the transport under test, so a remote server needs no separate control channel.
 *
 * <p>A control frame is a {@link BenchmarkFrame} with the reserved run ID {@link #CONTROL_RUN}. Its sequence number identifies the
 * client's request, and the response repeats it. In a BEGIN, the header's timestamp is the minimum time between two
 * credits, or the lifetime of a publisher's phase. In a response, it is the server's clock. The header is followed by:
 *
 * <pre>{@code
 *  offset  bytes  field
 *      32      4  target run
 *      36      4  target phase
 *      40      4  request: role (0 echo, 1 sink, 4 publisher, 8 subscriber, 24 lossy, 36 group), plus 2 to verify every byte
 *      44      4  request: max request length of the phase in bytes; response, 8 bytes from 40: the group's ID,
 *                 or in an echo phase the responses that the server sent after that of a later request
 *      48      8  request: messages per credit; response: messages received
 *      56      8  request: 1 if paused; response: highest sequence number received, plus 1
 *      64      8  request: max response length, or 0 if all messages have one length;
 *                 response, 4 bytes each: messages with an invalid length, phase or content; expired messages
 *      72      8  request: ID of the samples for responses, or -1; response, 4 bytes each: reordered messages; duplicates
 * }</pre>
 *
 * <p>The write methods place the frame at offset 0. Stateless and thread-safe.
 */
public final class ControlFrame {
    /** The length of a control frame. */
    public static final int FRAME_BYTES = 80;

    /** The reserved value of the run field that identifies a control frame. */
    public static final int CONTROL_RUN = Integer.MIN_VALUE;

    private static final ControlFrameType[] TYPES = ControlFrameType.values();
    private static final int TARGET_RUN_OFFSET = 32;
    private static final int TARGET_PHASE_OFFSET = 36;
    private static final int ROLE_OFFSET = 40;
    private static final int GROUP_ID_OFFSET = 40;
    private static final int OVERTAKEN_COUNT_OFFSET = 40;
    private static final int MESSAGE_LENGTH_OFFSET = 44;
    private static final int COUNT_OFFSET = 48;
    private static final int NEXT_SEQUENCE_OFFSET = 56;
    private static final int INVALID_COUNT_OFFSET = 64;
    private static final int EXPIRED_COUNT_OFFSET = 68;
    private static final int REORDERED_COUNT_OFFSET = 72;
    private static final int DUPLICATE_COUNT_OFFSET = 76;

    private static final int MAX_RESPONSE_LENGTH_OFFSET = 64;
    private static final int SAMPLES_ID_OFFSET = 72;
    private static final long NO_SAMPLES = -1;

    private ControlFrame() {}

    /** Returns whether a message is a control frame. */
    public static boolean isControl(final DirectBuffer buffer, final int offset, final int length) {
        return length == FRAME_BYTES
                && BenchmarkFrame.runId(buffer, offset) == CONTROL_RUN
                && BenchmarkFrame.phaseId(buffer, offset) >= 0
                && BenchmarkFrame.phaseId(buffer, offset) < TYPES.length;
    }

    /** Returns the type of a control frame. */
    public static ControlFrameType type(final DirectBuffer buffer, final int offset) {
        return TYPES[BenchmarkFrame.phaseId(buffer, offset)];
    }

    /**
     * Writes a request to begin a phase.
     *
     * @param messageBytes the length of the phase's messages.
     * @param creditInterval the number of messages per credit, or 0 to disable credits.
     */
    public static void writeBegin(
            final MutableDirectBuffer buffer,
            final long requestId,
            final int runId,
            final int phase,
            final int roleBits,
            final int messageBytes,
            final long creditInterval) {
        writeCommonFields(buffer, ControlFrameType.BEGIN, requestId, runId, phase);
        putInt(buffer, ROLE_OFFSET, roleBits);
        putInt(buffer, MESSAGE_LENGTH_OFFSET, messageBytes);
        putLong(buffer, COUNT_OFFSET, creditInterval);
    }

    /** Sets the timestamp in the header of the frame at offset 0. */
    public static void putTimeNs(final MutableDirectBuffer buffer, final long timeNs) {
        BenchmarkFrame.writeHeader(
                buffer, 0, CONTROL_RUN, type(buffer, 0).code, BenchmarkFrame.sequence(buffer, 0), timeNs, FRAME_BYTES);
    }

    /** Returns the timestamp in the header of a frame. */
    public static long timeNs(final DirectBuffer buffer, final int offset) {
        return BenchmarkFrame.intendedNs(buffer, offset);
    }

    /** Adds a workload with several sizes to the request to begin a phase. Its messages carry a {@link SizeTag}. */
    public static void addWorkload(final MutableDirectBuffer buffer, final Workload workload) {
        workload.sizes().ifPresent(sizes -> {
            putInt(buffer, MAX_RESPONSE_LENGTH_OFFSET, sizes.bounds().maxResponseBytes());
            putLong(
                    buffer,
                    SAMPLES_ID_OFFSET,
                    workload.samples()
                            .filter(samples -> !sizes.bounds().isEcho())
                            .map(samples -> HexFormat.fromHexDigitsToLong(samples.id()))
                            .orElse(NO_SAMPLES));
        });
    }

    /** Returns the phase's max response length from a request, or 0 if all messages have one length. */
    static int maxResponseBytes(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + MAX_RESPONSE_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the payload of generated responses from a request: an ID, or {@link Workload#RANDOM_PAYLOAD}. */
    static String responsePayload(final DirectBuffer buffer, final int offset) {
        final long id = buffer.getLong(offset + SAMPLES_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
        return id == NO_SAMPLES ? Workload.RANDOM_PAYLOAD : HexFormat.of().toHexDigits(id, SamplePayload.ID_DIGITS);
    }

    /** Writes a request for the progress of a phase. */
    public static void writeQuery(
            final MutableDirectBuffer buffer, final long requestId, final int runId, final int phase) {
        writeCommonFields(buffer, ControlFrameType.QUERY, requestId, runId, phase);
    }

    /** Writes a marker, whose ID is its sequence number. */
    public static void writeMarker(final MutableDirectBuffer buffer, final long markerId, final int runId) {
        writeCommonFields(buffer, ControlFrameType.MARKER, markerId, runId, 0);
    }

    static void putGroupId(final MutableDirectBuffer buffer, final long groupId) {
        putLong(buffer, GROUP_ID_OFFSET, groupId);
    }

    static void putOvertakenCount(final MutableDirectBuffer buffer, final long count) {
        putLong(buffer, OVERTAKEN_COUNT_OFFSET, count);
    }

    /** Returns how many responses of an echo phase the server's workers finished out of order, from a response. */
    public static long overtakenCount(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + OVERTAKEN_COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the ID of the group from a response to a {@link ServerRole#GROUP_PUBLISHER}. */
    public static long groupId(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + GROUP_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Marks the request at offset 0 as sent between two time slices, when the server's CPU time and allocation are not
     * counted.
     */
    public static void markPaused(final MutableDirectBuffer buffer) {
        putLong(buffer, NEXT_SEQUENCE_OFFSET, 1);
    }

    /** Returns whether {@link #markPaused} has marked a request. */
    public static boolean isPaused(final DirectBuffer buffer, final int offset) {
        return nextSequence(buffer, offset) == 1;
    }

    /**
     * Writes the progress of a phase.
     *
     * @param requestId the ID of the request being responded to, or -1 for a credit.
     * @param sequences the valid messages that have not expired.
     * @param invalidCount the number of messages with an invalid length, phase or content.
     * @param expiredCount the number of messages discarded after the lifetime of a publisher's phase.
     */
    public static void writeProgress(
            final MutableDirectBuffer buffer,
            final long requestId,
            final int runId,
            final int phase,
            final SequenceTracker sequences,
            final long invalidCount,
            final long expiredCount) {
        writeCommonFields(buffer, ControlFrameType.PROGRESS, requestId, runId, phase);
        putLong(buffer, COUNT_OFFSET, sequences.inOrderCount());
        putLong(buffer, NEXT_SEQUENCE_OFFSET, sequences.nextSequence());
        putCount(buffer, INVALID_COUNT_OFFSET, invalidCount);
        putCount(buffer, EXPIRED_COUNT_OFFSET, expiredCount);
        putCount(buffer, REORDERED_COUNT_OFFSET, sequences.reorderedCount());
        putCount(buffer, DUPLICATE_COUNT_OFFSET, sequences.duplicateCount());
    }

    /** Returns the ID of the run that the frame refers to. */
    public static int targetRun(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + TARGET_RUN_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the phase that the frame refers to. */
    public static int targetPhase(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + TARGET_PHASE_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the bits of a request that select the server role and the payload check. */
    public static int roleBits(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + ROLE_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the phase's message length from a request. */
    public static int messageBytes(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + MESSAGE_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the number of messages per credit from a request, or 0 if credits are disabled. */
    public static long creditInterval(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the number of messages received, from a response. */
    public static long receivedCount(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the highest sequence number received plus 1, from a response. */
    public static long nextSequence(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + NEXT_SEQUENCE_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the number of messages with an invalid length, phase or content, from a response. */
    public static long invalidCount(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + INVALID_COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the number of expired messages, from a response. */
    public static long expiredCount(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + EXPIRED_COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the number of reordered messages, from a response. */
    public static long reorderedCount(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + REORDERED_COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the number of duplicate messages, from a response. */
    public static long duplicateCount(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + DUPLICATE_COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    private static void writeCommonFields(
            final MutableDirectBuffer buffer,
            final ControlFrameType type,
            final long requestId,
            final int runId,
            final int phase) {
        buffer.setMemory(0, FRAME_BYTES, (byte) 0);
        BenchmarkFrame.writeHeader(buffer, 0, CONTROL_RUN, type.code, requestId, 0, FRAME_BYTES);
        putInt(buffer, TARGET_RUN_OFFSET, runId);
        putInt(buffer, TARGET_PHASE_OFFSET, phase);
    }

    private static void putCount(final MutableDirectBuffer buffer, final int offset, final long count) {
        putInt(buffer, offset, (int) Math.min(Integer.MAX_VALUE, count));
    }

    private static void putInt(final MutableDirectBuffer buffer, final int offset, final int value) {
        buffer.putInt(offset, value, ByteOrder.LITTLE_ENDIAN);
    }

    private static void putLong(final MutableDirectBuffer buffer, final int offset, final long value) {
        buffer.putLong(offset, value, ByteOrder.LITTLE_ENDIAN);
    }
}
