package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
class NettyTlsConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "netty?tls=true";
    }
}
