package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class NettyNioConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "netty?io=nio&wait=select&threading=caller";
    }
}
