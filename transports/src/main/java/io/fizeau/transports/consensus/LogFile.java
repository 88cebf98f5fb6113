package io.fizeau.transports.consensus;

import io.fizeau.core.cluster.FsyncPolicy;
import io.fizeau.core.random.SplitMix64;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An append-only file of checksummed records. Not thread-safe.
 *
 * <p>The file header holds the <em>durable length</em>, which is updated after each fsync. An invalid or missing record before that offset is
 * corruption. An invalid record after it is a torn tail. See {@code docs/consensus.md} for the limits.
 */
final class LogFile implements Closeable {
    /**
     * The length of the file header: magic, cluster ID, node ID, salt, durable length and CRC-32C. The header fits into
     * one sector, so an update is atomic.
     */
    static final int FILE_HEADER_BYTES = 40;

    /**
     * The length of a record header: content length, CRC-32C of the content, index, ballot, type and CRC-32C of the
     * header.
     */
    static final int RECORD_HEADER_BYTES = 32;

    private static final long MAGIC = 0x465a_4541_554c_4f47L; // FZEAULOG
    private static final int FILE_HEADER_CRC_OFFSET = FILE_HEADER_BYTES - Integer.BYTES;
    private static final int CONTENT_CRC_OFFSET = 4;
    private static final int INDEX_OFFSET = 8;
    private static final int BALLOT_OFFSET = 16;
    private static final int TYPE_OFFSET = 24;
    private static final int HEADER_CRC_OFFSET = 28;
    private static final int BUFFER_BYTES = 64 << 10;

    private final FileChannel channel;
    private final long clusterId;
    private final int nodeId;
    private final FsyncPolicy policy;
    /** Record offsets at intervals, and the highest index before each, so that compaction reads only the tail of the file. */
    private final LongArrayList checkpointOffsets = new LongArrayList();

    private final LongArrayList checkpointIndexes = new LongArrayList();
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer fileHeader = ByteBuffer.allocateDirect(FILE_HEADER_BYTES);
    private ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final UnsafeBuffer view = new UnsafeBuffer(buffer);
    private long salt = ThreadLocalRandom.current().nextLong();
    private long writtenBytes = FILE_HEADER_BYTES;
    private long durableBytes = FILE_HEADER_BYTES;
    private long lastCheckpointOffset;
    private long highestIndex;

    /** A consumer of valid records. */
    interface RecordHandler {
        void onRecord(int type, long index, long ballot, DirectBuffer content) throws IOException;
    }

    /** Takes ownership of the channel. Call {@link #writeHeader} for a new file, or {@link #readHeader} for an existing one. */
    LogFile(final FileChannel channel, final long clusterId, final int nodeId, final FsyncPolicy policy) {
        this.policy = policy;
        this.channel = channel;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
    }

    void writeHeader() throws IOException {
        fileHeader.clear().putLong(MAGIC).putLong(clusterId).putInt(nodeId);
        fileHeader.putLong(salt).putLong(durableBytes);
        write(fileHeader.putInt(checksum(fileHeader, 0, FILE_HEADER_CRC_OFFSET)).flip(), 0);
    }

    /** Reads the header, and throws if it is corrupt or belongs to another node. */
    void readHeader() throws IOException {
        final ByteBuffer header = read(0, FILE_HEADER_BYTES);
        if (header.remaining() < FILE_HEADER_BYTES
                || header.getLong() != MAGIC
                || header.getInt(FILE_HEADER_CRC_OFFSET) != checksum(header, 0, FILE_HEADER_CRC_OFFSET)) {
            throw new IOException("its header is corrupt, or it is not a log");
        }
        final long foundClusterId = header.getLong();
        final int foundNodeId = header.getInt();
        if (foundClusterId != clusterId || foundNodeId != nodeId) {
            throw new IOException("it belongs to node " + foundNodeId + " of cluster " + foundClusterId
                    + ", not to node " + nodeId + " of cluster " + clusterId);
        }
        salt = header.getLong();
        durableBytes = header.getLong();
    }

    /** Verifies all records and truncates a torn tail. Leaves a corrupt file unchanged. */
    void repair() throws IOException {
        writtenBytes = forEach((type, index, ballot, content) -> {});
        channel.truncate(writtenBytes);
        fsync(); // a killed process may have left complete records only in the page cache
    }

    void append(final int type, final long index, final long ballot, final DirectBuffer content, final int length)
            throws IOException {
        final int recordBytes = RECORD_HEADER_BYTES + length;
        if (recordBytes > buffer.remaining()) {
            writeBuffer();
            if (recordBytes > buffer.capacity()) {
                buffer = ByteBuffer.allocateDirect(recordBytes);
                view.wrap(buffer);
            }
        }
        final int startOffset = buffer.position();
        onRecordAt(writtenBytes + startOffset, index);
        view.putBytes(startOffset + RECORD_HEADER_BYTES, content, 0, length);
        view.putInt(startOffset, length);
        view.putInt(startOffset + CONTENT_CRC_OFFSET, checksum(buffer, startOffset + RECORD_HEADER_BYTES, length));
        view.putLong(startOffset + INDEX_OFFSET, index);
        view.putLong(startOffset + BALLOT_OFFSET, ballot);
        view.putInt(startOffset + TYPE_OFFSET, type);
        view.putInt(startOffset + HEADER_CRC_OFFSET, headerChecksum(buffer, startOffset, writtenBytes + startOffset));
        buffer.position(startOffset + recordBytes);
    }

    /** Blocks until all records are durable. The header is written afterwards, so that it never covers a torn record. */
    void fsync() throws IOException {
        writeBuffer();
        force(channel, policy, false);
        durableBytes = writtenBytes;
        writeHeader();
    }

    /** Makes the records and the header of a file durable with one fsync. Safe only until the file gets the log's name. */
    void fsyncUnpublished() throws IOException {
        writeBuffer();
        durableBytes = writtenBytes;
        writeHeader();
        force(channel, policy, false);
    }

    /** Fsyncs a file or a directory, or blocks for the policy's injected delay. */
    static void force(final FileChannel file, final FsyncPolicy policy, final boolean withMetadata) throws IOException {
        if (policy.isReal()) {
            file.force(withMetadata);
        }
        final long endNs = System.nanoTime() + policy.injectedDelay().toNanos();
        for (long leftNs = policy.injectedDelay().toNanos(); leftNs > 0; leftNs = endNs - System.nanoTime()) {
            LockSupport.parkNanos(leftNs);
        }
    }

    /** Reads the records whose index exceeds the given one, including those that are not durable yet. */
    void forEachAbove(final long index, final RecordHandler handler) throws IOException {
        writeBuffer();
        long offset = FILE_HEADER_BYTES;
        for (int i = 0; i < checkpointOffsets.size() && checkpointIndexes.getLong(i) <= index; i++) {
            offset = checkpointOffsets.getLong(i);
        }
        scan(offset, writtenBytes, (type, recordIndex, ballot, content) -> {
            if (recordIndex > index) {
                handler.onRecord(type, recordIndex, ballot, content);
            }
        });
    }

    private void onRecordAt(final long offset, final long index) {
        if (offset - lastCheckpointOffset >= BUFFER_BYTES) {
            lastCheckpointOffset = offset;
            checkpointOffsets.addLong(offset);
            checkpointIndexes.addLong(highestIndex);
        }
        highestIndex = Math.max(highestIndex, index);
    }

    /** Reads all records and returns the offset after the last one. Throws if a durable record is invalid or missing. */
    long forEach(final RecordHandler handler) throws IOException {
        return scan(FILE_HEADER_BYTES, durableBytes, handler);
    }

    private long scan(final long startOffset, final long validBytes, final RecordHandler handler) throws IOException {
        final long fileBytes = channel.size();
        long offset = startOffset;
        while (offset + RECORD_HEADER_BYTES <= fileBytes) {
            final ByteBuffer header = read(offset, RECORD_HEADER_BYTES);
            final UnsafeBuffer headerFields = new UnsafeBuffer(header);
            final int length = headerFields.getInt(0);
            final long endOffset = offset + RECORD_HEADER_BYTES + length;
            if (headerFields.getInt(HEADER_CRC_OFFSET) != headerChecksum(header, 0, offset)
                    || length < 0
                    || endOffset > fileBytes) {
                break;
            }
            final ByteBuffer content = read(offset + RECORD_HEADER_BYTES, length);
            if (headerFields.getInt(CONTENT_CRC_OFFSET) != checksum(content, 0, length)) {
                break;
            }
            onRecordAt(offset, headerFields.getLong(INDEX_OFFSET));
            handler.onRecord(
                    headerFields.getInt(TYPE_OFFSET),
                    headerFields.getLong(INDEX_OFFSET),
                    headerFields.getLong(BALLOT_OFFSET),
                    new UnsafeBuffer(content));
            offset = endOffset;
        }
        if (offset < validBytes) {
            throw new IOException(
                    "it is corrupt or truncated at byte " + offset + " of " + validBytes + " written bytes");
        }
        return offset;
    }

    /**
     * Computes a record header's checksum, which includes the salt and the file offset, so that a valid record from
     * another file or position is rejected.
     */
    private int headerChecksum(final ByteBuffer bytes, final int startOffset, final long fileOffset) {
        return checksum(bytes, startOffset, HEADER_CRC_OFFSET) ^ (int) SplitMix64.mix(salt + fileOffset);
    }

    private int checksum(final ByteBuffer bytes, final int startOffset, final int length) {
        final int position = bytes.position();
        final int limit = bytes.limit();
        crc.reset();
        crc.update(bytes.limit(startOffset + length).position(startOffset));
        bytes.limit(limit).position(position);
        return (int) crc.getValue();
    }

    private void writeBuffer() throws IOException {
        write(buffer.flip(), writtenBytes);
        writtenBytes += buffer.limit();
        buffer.clear();
    }

    private void write(final ByteBuffer bytes, final long offset) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes, offset + bytes.position());
        }
    }

    private ByteBuffer read(final long offset, final int length) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining() && channel.read(bytes, offset + bytes.position()) >= 0) {
            // Continues after a short read.
        }
        return bytes.flip();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
