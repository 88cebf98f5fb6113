package io.fizeau.transports.uds;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("essential-only")
final class UdsConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "uds";
    }
}
