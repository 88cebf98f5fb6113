package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class NettyTunedConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "netty?sendBuffer=128k&receiveBuffer=128k&highWaterMark=8k&lowWaterMark=2k";
    }
}
