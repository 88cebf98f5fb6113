package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;
import io.fizeau.transports.keys.TestKeys;
import org.junit.jupiter.api.Tag;

/** Runs the TCK for AES-GCM over a reliable, ordered transport. */
@Tag("ci")
final class AesGcmConformanceIT extends TransportConformance {
    /** Each handshake takes about 0.1 s in a cold JVM. */
    @Override
    public int connectionCount() {
        return 16;
    }

    @Override
    protected String spec() {
        return "tcp-nio+aes-gcm?keys=" + TestKeys.directory();
    }
}
