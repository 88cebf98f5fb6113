package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
class Http1TlsConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "http1?tls=true";
    }
}
