package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
class GrpcTlsConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "grpc?tls=true&clientAuth=true";
    }
}
