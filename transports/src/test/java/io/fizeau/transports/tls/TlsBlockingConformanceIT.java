package io.fizeau.transports.tls;

import io.fizeau.core.tck.TransportConformance;
import io.fizeau.transports.keys.TestKeys;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class TlsBlockingConformanceIT extends TransportConformance {
    /** Each handshake takes about 0.1 s in a cold JVM. */
    @Override
    public int connectionCount() {
        return 16;
    }

    @Override
    protected String spec() {
        return "tls-blocking?keys=" + TestKeys.directory();
    }
}
