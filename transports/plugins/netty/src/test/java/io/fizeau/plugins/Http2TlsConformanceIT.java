package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
class Http2TlsConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "http2?tls=true";
    }
}
