package io.fizeau.transports.http;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
class Http1PlainConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "http1?client=plain";
    }
}
