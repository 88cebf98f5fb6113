package io.fizeau.transports.arq.stream;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Codec for the header shared by cumulative ACKs and NAKs: the ACK number and the credit (low 32 bits each), the count
 * of spurious retransmissions (low 16 bits), and an optional echo of a transmission ID or heartbeat count.
 */
public final class AckHeader {
    /** Offset of the cumulative ACK number, the next expected segment. */
    public static final int ACK_NUMBER_OFFSET = 0;

    /** Offset of the credit. */
    public static final int CREDIT_OFFSET = 4;

    /** Header length without the echo. */
    public static final int BYTES = 10;

    /** Header length with the echo. */
    public static final int BYTES_WITH_ECHO = BYTES + Integer.BYTES;

    /** Datagram flag that marks the echo as valid. */
    public static final int ECHO_FLAG = 1;

    private static final int SPURIOUS_COUNT_OFFSET = 8;

    private AckHeader() {}

    /**
     * Writes the header without the echo.
     *
     * @param ackNumber the next expected segment.
     * @param credit the first segment beyond the receive window.
     */
    public static void put(
            final UnsafeBuffer buffer,
            final int offset,
            final long ackNumber,
            final long credit,
            final int spuriousCount) {
        buffer.putInt(offset + ACK_NUMBER_OFFSET, (int) ackNumber, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + CREDIT_OFFSET, (int) credit, ByteOrder.LITTLE_ENDIAN);
        buffer.putShort(offset + SPURIOUS_COUNT_OFFSET, (short) spuriousCount, ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads the low 16 bits of the spurious retransmission count. */
    public static short spuriousCount(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset + SPURIOUS_COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Writes the echoed transmission ID or heartbeat count. */
    public static void putEcho(final UnsafeBuffer buffer, final int offset, final int echoValue) {
        buffer.putInt(offset + BYTES, echoValue, ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads the echoed transmission ID or heartbeat count. */
    public static int echo(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + BYTES, ByteOrder.LITTLE_ENDIAN);
    }
}
