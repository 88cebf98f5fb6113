package example;

import io.fizeau.core.tck.TransportConformance;

/** Runs the TCK, which verifies the guarantees in {@link PlainTcp#describe}. */
final class PlainTcpTest extends TransportConformance {
    @Override
    protected String spec() {
        return "plain-tcp";
    }
}
