package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;
import io.fizeau.transports.keys.TestKeys;
import org.junit.jupiter.api.Tag;

/** Runs the TCK for two stacked layers over a blocking transport. */
@Tag("release")
final class TwoLayersConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "tcp-blocking?threading=internal+aes-gcm?keys=" + TestKeys.directory() + "+crc32c";
    }
}
