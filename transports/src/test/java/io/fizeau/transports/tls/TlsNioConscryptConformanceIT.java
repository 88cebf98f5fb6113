package io.fizeau.transports.tls;

import io.fizeau.core.tck.TransportConformance;
import io.fizeau.transports.keys.TestKeys;
import org.junit.jupiter.api.Tag;

/** Runs the TCK with Conscrypt's engine and mutual TLS. */
@Tag("release")
final class TlsNioConscryptConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "tls-nio?threading=caller&provider=conscrypt&clientAuth=true&keys=" + TestKeys.directory();
    }
}
