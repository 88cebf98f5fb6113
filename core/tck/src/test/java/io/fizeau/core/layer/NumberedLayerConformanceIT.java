package io.fizeau.core.layer;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.tck.TransportConformance;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the TCK on a stateful transform, with both in-place and copying decodes. */
@Tag("ci")
final class NumberedLayerConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "memory+numbered+numbered?copies=true";
    }

    @Override
    protected Transports transports() {
        return Transports.of(List.of(new MemoryTransport(Fault.NONE)), List.of(new NumberedLayer()));
    }
}
