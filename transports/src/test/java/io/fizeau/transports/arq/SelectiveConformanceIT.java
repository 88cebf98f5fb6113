package io.fizeau.transports.arq;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class SelectiveConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "arq-selective";
    }
}
