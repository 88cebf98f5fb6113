package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class GrpcStreamConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "grpc";
    }
}
