package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class Http2OrderedConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "http2?ordered=true";
    }
}
