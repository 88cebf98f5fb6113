package io.fizeau.plugins.grpc;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.netty.util.concurrent.FastThreadLocal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.io.DirectBufferInputStream;

/** Serialises the bytes of a buffer, and parses a message into a buffer that wraps a whole new array. Stateless. */
final class BufferMarshaller implements MethodDescriptor.Marshaller<DirectBuffer> {
    /** gRPC takes only arrays. This one stays in the CPU's cache. */
    private static final FastThreadLocal<byte[]> CHUNKS = new FastThreadLocal<>() {
        @Override
        protected byte[] initialValue() {
            return new byte[16 << 10];
        }
    };

    @Override
    public InputStream stream(final DirectBuffer message) {
        return new DrainableBuffer(message);
    }

    /** Reads a message. Without compression, {@code available()} is its exact length. */
    @Override
    public DirectBuffer parse(final InputStream in) {
        try {
            final byte[] message = new byte[in.available()];
            in.readNBytes(message, 0, message.length);
            return new UnsafeBuffer(message);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A stream that writes itself, as protobuf's does. Otherwise gRPC allocates 8 KiB per message to copy it. */
    private static final class DrainableBuffer extends DirectBufferInputStream implements Drainable, KnownLength {
        DrainableBuffer(final DirectBuffer message) {
            super(message);
        }

        @Override
        public int drainTo(final OutputStream target) throws IOException {
            final int length = available();
            final byte[] chunk = CHUNKS.get();
            while (available() > 0) {
                target.write(chunk, 0, read(chunk, 0, chunk.length));
            }
            return length;
        }
    }
}
