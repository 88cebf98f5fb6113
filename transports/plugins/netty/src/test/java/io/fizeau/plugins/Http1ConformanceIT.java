package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class Http1ConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "http1";
    }
}
