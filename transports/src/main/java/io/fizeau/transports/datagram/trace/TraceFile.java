package io.fizeau.transports.datagram.trace;

import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Locale;
import java.util.UUID;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads and writes trace files. All integers are little-endian.
 *
 * <table>
 * <caption>File header</caption>
 * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
 * <tr><td>0</td><td>8</td><td>{@code FZTRACE} and a zero</td></tr>
 * <tr><td>8</td><td>4</td><td>version: 1</td></tr>
 * <tr><td>12</td><td>4</td><td>offset of the first record</td></tr>
 * <tr><td>16</td><td>4</td><td>record length: 32</td></tr>
 * <tr><td>20</td><td>4</td><td>role: 0 client, 1 server</td></tr>
 * <tr><td>24</td><td>8</td><td>connection id</td></tr>
 * <tr><td>32</td><td>8</td><td>process ID</td></tr>
 * <tr><td>40</td><td>8</td><td>record count</td></tr>
 * <tr><td>48</td><td>8</td><td>dropped record count</td></tr>
 * <tr><td>56</td><td></td><td>transport, node and clock: each UTF-8 with a 2-byte length prefix</td></tr>
 * </table>
 *
 * <table>
 * <caption>Record</caption>
 * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
 * <tr><td>0</td><td>8</td><td>timestamp in ns</td></tr>
 * <tr><td>8</td><td>8</td><td>number</td></tr>
 * <tr><td>16</td><td>8</td><td>sequence</td></tr>
 * <tr><td>24</td><td>4</td><td>length</td></tr>
 * <tr><td>28</td><td>4</td><td>event: ordinal of
 *     {@link io.fizeau.transports.datagram.session.DatagramTraceEvent}</td></tr>
 * </table>
 *
 * Stateless and thread-safe.
 */
public final class TraceFile {
    /** The file name extension. */
    public static final String SUFFIX = ".trace";

    private static final byte[] MAGIC = "FZTRACE\0".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;
    private static final int ROLE_CLIENT = 0;
    private static final int ROLE_SERVER = 1;
    private static final int FIXED_HEADER_BYTES = 56;
    private static final int MAX_HEADER_BYTES = 1 << 16;

    private TraceFile() {}

    /** Returns the file name, made of process ID, node, connection ID and role. */
    static String fileName(final TraceHeader header) {
        return header.pid() + "-" + header.nodeName().replaceAll("[^A-Za-z0-9._]", "_") + '-'
                + String.format(Locale.ROOT, "%016x", header.connectionId()) + '-'
                + header.role().name().toLowerCase(Locale.ROOT) + SUFFIX;
    }

    /**
     * Writes a trace file atomically and returns its path.
     *
     * @param directory the target directory; created if missing.
     * @throws IOException if the file cannot be written.
     */
    public static Path write(final Path directory, final Trace trace) throws IOException {
        Files.createDirectories(directory);
        final Path file = directory.resolve(fileName(trace.header()));
        final Path tempFile = directory.resolve(UUID.randomUUID() + ".part");
        final ByteBuffer records = ByteBuffer.allocate(trace.size() * Trace.RECORD_BYTES);
        trace.records().getBytes(0, records, records.capacity());
        try (FileChannel channel =
                FileChannel.open(tempFile, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            writeAll(channel, encodeHeader(trace));
            writeAll(channel, records.flip().limit(records.capacity()));
        } catch (final IOException e) {
            // Do not leave a partial file on a full disk.
            Files.deleteIfExists(tempFile);
            throw e;
        }
        Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        return file;
    }

    private static void writeAll(final FileChannel channel, final ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    private static ByteBuffer encodeHeader(final Trace trace) {
        final TraceHeader header = trace.header();
        final byte[][] texts = {utf8(header.transportName()), utf8(header.nodeName()), utf8(header.clockId())};
        int headerBytes = FIXED_HEADER_BYTES;
        for (final byte[] text : texts) {
            headerBytes += Short.BYTES + text.length;
        }
        final ByteBuffer buffer = ByteBuffer.allocate(headerBytes)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(MAGIC)
                .putInt(VERSION)
                .putInt(headerBytes)
                .putInt(Trace.RECORD_BYTES)
                .putInt(header.role() == TraceRole.CLIENT ? ROLE_CLIENT : ROLE_SERVER)
                .putLong(header.connectionId())
                .putLong(header.pid())
                .putLong(trace.size())
                .putLong(trace.droppedCount());
        for (final byte[] text : texts) {
            buffer.putShort((short) text.length).put(text);
        }
        return buffer.flip();
    }

    private static byte[] utf8(final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return bytes.length <= Byte.MAX_VALUE ? bytes : Arrays.copyOf(bytes, Byte.MAX_VALUE);
    }

    /**
     * Reads a trace file.
     *
     * @throws TransportException if the file is unreadable, invalid, truncated or of an unsupported version. The
     *     one-line message names the file.
     */
    public static Trace read(final Path file) {
        final byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (final IOException e) {
            throw TransportException.badRequest("cannot read " + file + ": " + e.getMessage(), e);
        }
        return parse(file.toString(), bytes);
    }

    /**
     * Parses the content of a trace file.
     *
     * @param fileName names the file in error messages.
     * @param bytes the content; the trace takes ownership of the array.
     * @return the trace.
     * @throws TransportException if the content is not a valid trace.
     */
    public static Trace parse(final String fileName, final byte[] bytes) {
        if (bytes.length < FIXED_HEADER_BYTES || !Arrays.equals(bytes, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
            throw TransportException.badRequest(fileName + " is not a trace file: invalid header");
        }
        final ByteBuffer buffer =
                ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(MAGIC.length);
        final int version = buffer.getInt();
        if (version != VERSION) {
            throw TransportException.badRequest(fileName + " has trace format version " + version
                    + ", but this program supports version " + VERSION);
        }
        final int recordsOffset = buffer.getInt();
        final int recordBytes = buffer.getInt();
        final int role = buffer.getInt();
        final long connectionId = buffer.getLong();
        final long pid = buffer.getLong();
        final long size = buffer.getLong();
        final long droppedCount = buffer.getLong();
        if (recordsOffset < FIXED_HEADER_BYTES
                || recordsOffset > Math.min(MAX_HEADER_BYTES, bytes.length)
                || recordBytes != Trace.RECORD_BYTES
                || (role != ROLE_CLIENT && role != ROLE_SERVER)
                || droppedCount < 0
                || size < 0
                || size != (bytes.length - recordsOffset) / recordBytes
                || (bytes.length - recordsOffset) % recordBytes != 0) {
            throw corruptFile(fileName);
        }
        final TraceHeader header = new TraceHeader(
                connectionId,
                role == ROLE_CLIENT ? TraceRole.CLIENT : TraceRole.SERVER,
                pid,
                readString(fileName, buffer, recordsOffset),
                readString(fileName, buffer, recordsOffset),
                readString(fileName, buffer, recordsOffset));
        final UnsafeBuffer records = new UnsafeBuffer(bytes, recordsOffset, bytes.length - recordsOffset);
        for (int i = 0; i < size; i++) {
            if (!Trace.isValidCode(
                    records.getInt(i * Trace.RECORD_BYTES + Trace.EVENT_OFFSET, ByteOrder.LITTLE_ENDIAN))) {
                throw corruptFile(fileName);
            }
        }
        return new Trace(header, records, (int) size, droppedCount);
    }

    private static String readString(final String fileName, final ByteBuffer buffer, final int endOffset) {
        if (endOffset - buffer.position() < Short.BYTES) {
            throw corruptFile(fileName);
        }
        final int length = buffer.getShort();
        if (length < 0 || length > endOffset - buffer.position()) {
            throw corruptFile(fileName);
        }
        final byte[] bytes = new byte[length];
        buffer.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static TransportException corruptFile(final String fileName) {
        return TransportException.badRequest(fileName + " is corrupt: invalid length, header or event code");
    }
}
