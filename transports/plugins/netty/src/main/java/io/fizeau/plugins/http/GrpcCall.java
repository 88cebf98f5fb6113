package io.fizeau.plugins.http;

import io.grpc.Status;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.nio.ByteBuffer;

/**
 * A gRPC call as a plain HTTP/2 request, by gRPC's PROTOCOL-HTTP2.md. A failed call has the HTTP status 200, so only the field
 * {@code grpc-status} shows it. The field {@code grpc-message} is omitted, because it can quote a secret.
 */
final class GrpcCall {
    static final AsciiString STATUS = AsciiString.cached("grpc-status");

    /** The failure of a call that ended without that field, which gRPC's own clients report too. */
    static final String NO_STATUS = "gRPC response without a grpc-status";

    private static final AsciiString CONTENT_TYPE = AsciiString.cached("application/grpc");

    /** The flag for compression and the length, which precede a message. */
    static final int PREFIX_BYTES = 5;

    private GrpcCall() {}

    /** Returns an uncompressed message with its prefix. */
    static byte[] frame(final byte[] message) {
        return ByteBuffer.allocate(PREFIX_BYTES + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array();
    }

    /** Adds the headers that a call must have, unless the user has set them. */
    static void addHeaders(final HttpHeaders headers) {
        if (!headers.contains(HttpHeaderNames.CONTENT_TYPE)) {
            headers.set(HttpHeaderNames.CONTENT_TYPE, CONTENT_TYPE);
        }
        headers.set(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS);
    }

    /** Excludes {@code application/grpc-web}, whose trailers are part of the body. */
    static boolean isGrpc(final CharSequence contentType) {
        final int length = CONTENT_TYPE.length();
        return AsciiString.regionMatches(contentType, true, 0, CONTENT_TYPE, 0, length)
                && (contentType.length() == length || contentType.charAt(length) != '-');
    }

    /** Returns the failure that a value of {@link #STATUS} stands for; empty for success. */
    static String failure(final CharSequence code) {
        if (AsciiString.contentEquals(code, "0")) {
            return "";
        }
        for (final Status.Code known : Status.Code.values()) {
            if (AsciiString.contentEquals(code, Integer.toString(known.value()))) {
                return "grpc-status " + known.value() + " (" + known + ')';
            }
        }
        return "an unknown grpc-status";
    }
}
