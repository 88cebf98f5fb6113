package io.fizeau.transports.tls.engine;

import io.fizeau.transports.socket.PeerRejectedException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates TLS exceptions into one-line, actionable messages. Stateless. */
public final class TlsErrors {
    private static final int MAX_CAUSE_DEPTH = 8;
    private static final int MAX_MESSAGE_CHARS = 300;

    private TlsErrors() {}

    /**
     * Returns a one-line description of an exception from the TLS provider. The provider's text is truncated if it is
     * long.
     */
    public static String reason(final Throwable thrown) {
        @Nullable Throwable cause = thrown;
        for (int i = 0; cause != null && i < MAX_CAUSE_DEPTH; i++, cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return toSingleLine(String.valueOf(cause.getMessage()));
            }
        }
        final String message = toSingleLine(String.valueOf(thrown.getMessage()));
        final String lowerCaseMessage = message.toLowerCase(Locale.ROOT);
        if (containsAny(
                lowerCaseMessage,
                "plaintext connection",
                "unsupported or unrecognized ssl message",
                "wrong_version_number",
                "parse tls packet",
                "http_request")) {
            return "it does not speak TLS (" + message + "): start both ends with the same transport";
        }
        if (containsAny(
                lowerCaseMessage,
                "protocol_version",
                "unsupported_protocol",
                "supported_versions",
                "protocol version")) {
            return "it does not speak TLS 1.3 (" + message + ")";
        }
        if (containsAny(lowerCaseMessage, "empty client certificate chain", "peer_did_not_return_a_certificate")) {
            return "it presented no certificate (" + message + "): start it with clientAuth=true";
        }
        if (containsAny(lowerCaseMessage, "certificate_required")) {
            return "the peer requires a client certificate (" + message + "): set clientAuth=true on this side";
        }
        if (containsAny(
                lowerCaseMessage, "certificate_unknown", "bad_certificate", "certificate_expired", "unknown_ca")) {
            return "the peer does not trust the local certificate (" + message + ")";
        }
        return "TLS protocol error (" + message + ")";
    }

    /**
     * Converts an engine exception, including an unchecked one caused by peer input, so that it fails only its
     * connection.
     */
    static PeerRejectedException toRejection(final Exception e) {
        return new PeerRejectedException(reason(e), e);
    }

    private static boolean containsAny(final String text, final String... fragments) {
        return Stream.of(fragments).anyMatch(text::contains);
    }

    private static String toSingleLine(final String text) {
        final String line = text.strip().replaceAll("\\s*\\R\\s*", " ");
        return line.length() <= MAX_MESSAGE_CHARS ? line : line.substring(0, MAX_MESSAGE_CHARS) + "...";
    }
}
