package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;

final class GrpcStreamConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "grpc";
    }
}
