package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class QuicStreamsConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "quic?streams=32&liveness=2s";
    }
}
