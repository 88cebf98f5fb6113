package example;

import io.fizeau.core.tck.TransportConformance;

/** Runs the TCK, which verifies each of {@link PlainUdp#guarantees}. */
final class PlainUdpTest extends TransportConformance {
    @Override
    protected String spec() {
        return "plain-udp";
    }
}
