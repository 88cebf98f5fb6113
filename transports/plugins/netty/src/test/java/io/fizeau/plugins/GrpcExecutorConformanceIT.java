package io.fizeau.plugins;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class GrpcExecutorConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "grpc?executor=application";
    }
}
