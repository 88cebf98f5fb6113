package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;

final class GrpcUnaryConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "grpc?rpc=unary";
    }
}
