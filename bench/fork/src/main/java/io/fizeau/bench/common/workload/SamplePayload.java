package io.fizeau.bench.common.workload;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The concatenated content of the user's sample files. Messages carry blocks of it, in an order that covers all of it evenly
 * even if only a few are sent. Immutable.
 */
public final class SamplePayload {
    /** The number of hexadecimal digits of an ID. */
    public static final int ID_DIGITS = 2 * ContentId.ID_BYTES;

    /** The maximum total length. Client and server each hold the samples on their heap. */
    private static final int MAX_BYTES = 64 << 20;

    /** Consecutive small messages come from one block, as they would from one file. */
    private static final int MIN_BLOCK_BYTES = 4 << 10;

    /** A stride of this fraction leaves the smallest gaps (Knuth, TAOCP volume 3, section 6.4). */
    private static final double GOLDEN_RATIO = 0.6180339887;

    private static @Nullable SamplePayload installed; // guarded by the class

    private final byte[] bytes;
    private final String id;

    private SamplePayload(final byte[] bytes) {
        final MessageDigest digest = ContentId.newDigest();
        digest.update(bytes);
        this.bytes = bytes;
        this.id = ContentId.of(digest);
    }

    /**
     * Reads files, and all files below directories. They are sorted by content, so their names and order do not matter.
     *
     * @throws TransportException if a file is unreadable, or the total length is 0 or exceeds 64 MiB.
     */
    public static SamplePayload read(final List<Path> paths) {
        final List<byte[]> contents = new ArrayList<>();
        long totalBytes = 0;
        for (final Path path : paths) {
            if (!Files.isRegularFile(path) && !Files.isDirectory(path)) {
                throw TransportException.badRequest("--payload " + path + " is not a file or a directory");
            }
            try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
                for (final Path file :
                        files.filter(Files::isRegularFile).sorted().toList()) {
                    totalBytes += Files.size(file);
                    if (totalBytes > MAX_BYTES) {
                        throw TransportException.badRequest("--payload exceeds " + MAX_BYTES + " bytes with " + file
                                + ": select fewer or smaller samples");
                    }
                    contents.add(Files.readAllBytes(file));
                }
            } catch (final IOException | UncheckedIOException e) {
                throw TransportException.badRequest("--payload " + path + " cannot be read: " + e, e);
            }
        }
        if (totalBytes == 0) {
            throw TransportException.badRequest("--payload " + paths.get(0) + " is empty");
        }
        contents.sort(Arrays::compare);
        final ByteBuffer concatenation = ByteBuffer.allocate(
                contents.stream().mapToInt(content -> content.length).sum());
        contents.forEach(concatenation::put);
        return new SamplePayload(concatenation.array());
    }

    /**
     * Returns the samples that the coordinator provided to this JVM. The first call reads them. Thread-safe.
     *
     * @throws TransportException if this JVM has no samples with the given ID.
     */
    public static synchronized SamplePayload installed(final String id) {
        if (installed == null) {
            installed = BenchProperties.payloadFile()
                    .map(file -> read(List.of(file)))
                    .orElse(null);
        }
        if (installed == null || !installed.id.equals(id)) {
            throw TransportException.badRequest(
                    "this JVM does not have the samples " + id + ": start it with 'fizeau run --payload PATH'");
        }
        return installed;
    }

    /** Returns the content hash in hexadecimal. */
    public String id() {
        return id;
    }

    /** Returns the total length. */
    public int lengthBytes() {
        return bytes.length;
    }

    /** Writes the samples to one file, which {@link #read} reads with the same ID. */
    public void writeTo(final Path file) throws IOException {
        Files.write(file, bytes);
    }

    /** Returns a copy of the chunk at a position. The samples repeat after their end. */
    public byte[] chunk(final int position, final int lengthBytes) {
        final byte[] chunk = new byte[lengthBytes];
        for (int i = 0; i < lengthBytes; i++) {
            chunk[i] = bytes[(position + i) % bytes.length];
        }
        return chunk;
    }

    /** Returns a new source of messages up to the given length. */
    public MessageSource newSource(final int maxMessageBytes) {
        return new SampleSource(maxMessageBytes);
    }

    /** Reads a permutation of the samples: all whole blocks with a constant stride, and then the remaining bytes. */
    private final class SampleSource implements MessageSource {
        private final UnsafeBuffer buffer;
        private final int blockBytes;
        private final int blockCount;
        private final int stride;
        private int position; // in the permutation; written by the sending thread, as is the next field
        private int loadedBytes;

        SampleSource(final int maxMessageBytes) {
            final int payloadBytes = Math.max(1, maxMessageBytes - BenchmarkFrame.HEADER_BYTES);
            this.buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(maxMessageBytes));
            this.blockBytes = (MIN_BLOCK_BYTES + payloadBytes - 1) / payloadBytes * payloadBytes;
            this.blockCount = bytes.length / blockBytes;
            int coprime = Math.max(1, (int) Math.round(GOLDEN_RATIO * blockCount));
            while (BigInteger.valueOf(coprime)
                            .gcd(BigInteger.valueOf(blockCount))
                            .intValue()
                    > 1) {
                coprime++;
            }
            this.stride = coprime;
        }

        @Override
        public void restart() {
            position = 0;
            loadedBytes = 0;
        }

        @Override
        public UnsafeBuffer next(final int messageBytes) {
            if (messageBytes > loadedBytes) {
                load(messageBytes);
                loadedBytes = messageBytes;
            }
            return buffer;
        }

        @Override
        public void onSent(final int messageBytes) {
            position = (position + messageBytes - BenchmarkFrame.HEADER_BYTES) % bytes.length;
            loadedBytes = 0;
        }

        private void load(final int messageBytes) {
            int from = position;
            int offset = BenchmarkFrame.HEADER_BYTES;
            while (offset < messageBytes) {
                final int index = from / blockBytes;
                final int block = index < blockCount ? (int) ((long) index * stride % blockCount) : index;
                final int start = block * blockBytes + from % blockBytes;
                final int length =
                        Math.min(messageBytes - offset, Math.min(blockBytes - from % blockBytes, bytes.length - start));
                buffer.putBytes(offset, bytes, start, length);
                offset += length;
                from = (from + length) % bytes.length;
            }
        }
    }
}
