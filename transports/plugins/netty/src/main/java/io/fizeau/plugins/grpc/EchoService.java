package io.fizeau.plugins.grpc;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import org.agrona.DirectBuffer;

/** The descriptors of the service, whose messages are opaque bytes. */
final class EchoService {
    static final String NAME = "fizeau.Echo";
    static final MethodDescriptor<DirectBuffer, DirectBuffer> STREAM =
            method("Stream", MethodDescriptor.MethodType.BIDI_STREAMING);
    static final MethodDescriptor<DirectBuffer, DirectBuffer> UNARY =
            method("Unary", MethodDescriptor.MethodType.UNARY);

    /** The trailer of a unary call whose handler sent nothing. gRPC requires a response, which is then empty. */
    static final Metadata.Key<String> NO_RESPONSE = Metadata.Key.of("no-response", Metadata.ASCII_STRING_MARSHALLER);

    private EchoService() {}

    private static MethodDescriptor<DirectBuffer, DirectBuffer> method(
            final String name, final MethodDescriptor.MethodType type) {
        return MethodDescriptor.newBuilder(new BufferMarshaller(), new BufferMarshaller())
                .setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(NAME, name))
                .build();
    }
}
