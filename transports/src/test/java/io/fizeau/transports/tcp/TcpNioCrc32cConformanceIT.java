package io.fizeau.transports.tcp;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class TcpNioCrc32cConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "tcp-nio?threading=internal+crc32c";
    }
}
