package io.fizeau.transports.tcp;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

/** Skipped where the JDK has no virtual threads. */
@Tag("release")
final class TcpBlockingVirtualConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "tcp-blocking?threads=virtual";
    }
}
