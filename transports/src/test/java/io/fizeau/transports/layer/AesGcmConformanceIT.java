package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;
import io.fizeau.transports.keys.TestKeys;

/** Runs the TCK for AES-GCM over a reliable, ordered transport. */
final class AesGcmConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "tcp-nio+aes-gcm?keys=" + TestKeys.directory();
    }
}
