package io.fizeau.bench.common.workload;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The concatenated content of the user's sample files. Messages carry consecutive chunks of it. Immutable. */
public final class SamplePayload {
    /** The number of hexadecimal digits of an ID. */
    public static final int ID_DIGITS = 2 * ContentId.ID_BYTES;

    /** The maximum total length. Client and server each hold the samples on their heap. */
    private static final int MAX_BYTES = 64 << 20;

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
     * Reads files in the given order. A directory contributes all files below it, in the order of their paths.
     *
     * @throws TransportException if a file is unreadable, or the total length is 0 or exceeds 64 MiB.
     */
    public static SamplePayload read(final List<Path> paths) {
        final ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (final Path path : paths) {
            if (!Files.isRegularFile(path) && !Files.isDirectory(path)) {
                throw TransportException.badRequest("--payload " + path + " is not a file or a directory");
            }
            try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
                for (final Path file :
                        files.filter(Files::isRegularFile).sorted().toList()) {
                    if (content.size() + Files.size(file) > MAX_BYTES) {
                        throw TransportException.badRequest("--payload exceeds " + MAX_BYTES + " bytes with " + file
                                + ": select fewer or smaller samples");
                    }
                    Files.copy(file, content);
                }
            } catch (final IOException | UncheckedIOException e) {
                throw TransportException.badRequest("--payload " + path + " cannot be read: " + e, e);
            }
        }
        if (content.size() == 0) {
            throw TransportException.badRequest("--payload " + paths.get(0) + " is empty");
        }
        return new SamplePayload(content.toByteArray());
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
                    "this JVM does not have the samples " + id + ": start it with ./fizeau run --payload PATH");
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
        copy(position, new UnsafeBuffer(chunk), 0, lengthBytes);
        return chunk;
    }

    /** Returns a new source of messages up to the given length, which starts at the first byte of the samples. */
    public MessageSource newSource(final int maxMessageBytes) {
        return new SampleSource(maxMessageBytes);
    }

    private void copy(final int position, final MutableDirectBuffer target, final int offset, final int lengthBytes) {
        int from = position;
        for (int copiedBytes = 0; copiedBytes < lengthBytes; from = 0) {
            final int chunkBytes = Math.min(lengthBytes - copiedBytes, bytes.length - from);
            target.putBytes(offset + copiedBytes, bytes, from, chunkBytes);
            copiedBytes += chunkBytes;
        }
    }

    private final class SampleSource implements MessageSource {
        private final UnsafeBuffer buffer;
        private int position; // written by the sending thread, as is the next field
        private int loadedBytes;

        SampleSource(final int maxMessageBytes) {
            this.buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(maxMessageBytes));
        }

        @Override
        public UnsafeBuffer next(final int messageBytes) {
            if (messageBytes > loadedBytes) {
                copy(position, buffer, BenchmarkFrame.HEADER_BYTES, messageBytes - BenchmarkFrame.HEADER_BYTES);
                loadedBytes = messageBytes;
            }
            return buffer;
        }

        @Override
        public void onSent(final int messageBytes) {
            position = (position + messageBytes - BenchmarkFrame.HEADER_BYTES) % bytes.length;
            loadedBytes = 0;
        }
    }
}
