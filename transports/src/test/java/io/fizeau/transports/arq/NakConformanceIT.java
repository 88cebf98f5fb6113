package io.fizeau.transports.arq;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class NakConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "arq-nak";
    }
}
