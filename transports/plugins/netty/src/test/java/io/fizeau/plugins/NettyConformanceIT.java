package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;

final class NettyConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "netty";
    }
}
