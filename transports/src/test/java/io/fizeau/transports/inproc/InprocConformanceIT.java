package io.fizeau.transports.inproc;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class InprocConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "inproc";
    }
}
