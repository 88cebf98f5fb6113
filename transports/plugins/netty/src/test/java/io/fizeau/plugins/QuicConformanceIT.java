package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class QuicConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "quic?liveness=2s";
    }
}
