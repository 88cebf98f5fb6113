package io.fizeau.transports.tcp;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class TcpNioSelectNowConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "tcp-nio?wait=select-now&threading=internal";
    }
}
