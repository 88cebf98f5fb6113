package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class NettyUringConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "netty?io=uring";
    }
}
