package io.fizeau.transports.uds;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class UdsBlockingConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "uds?wait=block";
    }
}
