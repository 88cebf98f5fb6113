package io.fizeau.transports.arq;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class StopAndWaitConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "arq-stop-and-wait";
    }
}
