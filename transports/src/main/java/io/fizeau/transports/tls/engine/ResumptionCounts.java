package io.fizeau.transports.tls.engine;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A snapshot of the TLS handshakes of all clients in this process. JSSE does not report a resumption, but only a full handshake
 * verifies the server's certificate. Immutable.
 *
 * @param attempts the handshakes that began with {@link TlsContexts#RESUME}.
 * @param fullHandshakes the verifications of a server's certificate.
 */
public record ResumptionCounts(long attempts, long fullHandshakes) {
    private static final AtomicLong ATTEMPTS = new AtomicLong();
    private static final AtomicLong FULL_HANDSHAKES = new AtomicLong();

    /** Returns the current counts. Thread-safe. */
    public static ResumptionCounts current() {
        return new ResumptionCounts(ATTEMPTS.get(), FULL_HANDSHAKES.get());
    }

    /** Returns the fraction of the attempts since an earlier snapshot that resumed a session; NaN if there were none. */
    public double resumedFractionSince(final ResumptionCounts earlier) {
        return attempts == earlier.attempts
                ? Double.NaN
                : Math.max(0, 1 - (double) (fullHandshakes - earlier.fullHandshakes) / (attempts - earlier.attempts));
    }

    static void onAttempt() {
        ATTEMPTS.incrementAndGet();
    }

    static void onFullHandshake() {
        FULL_HANDSHAKES.incrementAndGet();
    }
}
