package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;

final class NettyUringConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "netty?io=uring";
    }
}
