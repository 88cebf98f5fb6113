package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class QuicTunedConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "quic?gso=true&cc=reno&streamWindowBytes=128k";
    }
}
