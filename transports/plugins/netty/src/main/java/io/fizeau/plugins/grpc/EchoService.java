package io.fizeau.plugins.grpc;

import io.grpc.Drainable;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.agrona.DirectBuffer;

/** The descriptors of the service, whose messages are byte arrays. */
final class EchoService {
    static final String NAME = "fizeau.Echo";
    static final MethodDescriptor<byte[], byte[]> STREAM = method("Stream", MethodDescriptor.MethodType.BIDI_STREAMING);
    static final MethodDescriptor<byte[], byte[]> UNARY = method("Unary", MethodDescriptor.MethodType.UNARY);

    /** The trailer of a unary call whose handler sent nothing. gRPC requires a response, which is then empty. */
    static final Metadata.Key<String> NO_RESPONSE = Metadata.Key.of("no-response", Metadata.ASCII_STRING_MARSHALLER);

    private EchoService() {}

    /** Returns a copy of a message, which gRPC may serialise later. */
    static byte[] copy(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        return message;
    }

    private static MethodDescriptor<byte[], byte[]> method(final String name, final MethodDescriptor.MethodType type) {
        return MethodDescriptor.newBuilder(new BytesMarshaller(), new BytesMarshaller())
                .setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(NAME, name))
                .build();
    }

    private static final class BytesMarshaller implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(final byte[] message) {
            return new DrainableBytes(message);
        }

        /** Reads a message. Without compression, {@code available()} is its exact length. */
        @Override
        public byte[] parse(final InputStream in) {
            try {
                final byte[] message = new byte[in.available()];
                in.readNBytes(message, 0, message.length);
                return message;
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A stream that gRPC writes in one step, as it does for protobuf. Otherwise it allocates 8 KiB per message to copy it. */
    private static final class DrainableBytes extends ByteArrayInputStream implements Drainable {
        DrainableBytes(final byte[] message) {
            super(message);
        }

        @Override
        public int drainTo(final OutputStream target) throws IOException {
            final int length = count - pos;
            target.write(buf, pos, length);
            pos = count;
            return length;
        }
    }
}
