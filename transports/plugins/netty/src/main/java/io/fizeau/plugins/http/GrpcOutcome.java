package io.fizeau.plugins.http;

import io.grpc.Status;
import io.netty.util.AsciiString;

/**
 * The outcome of a gRPC call that was sent as a plain HTTP request. A failed call has the HTTP status 200, so only the field
 * {@code grpc-status} shows it. The field {@code grpc-message} is omitted, because it can quote a secret.
 */
final class GrpcOutcome {
    static final AsciiString STATUS = AsciiString.cached("grpc-status");

    /** The failure of a call that ended without that field, which gRPC's own clients report too. */
    static final String NO_STATUS = "gRPC response without a grpc-status";

    private static final AsciiString CONTENT_TYPE = AsciiString.cached("application/grpc");

    private GrpcOutcome() {}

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
