package io.fizeau.core.tck;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import io.fizeau.core.transport.WireProtocol;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Verifies that the fault-free transport passes, so that failures of its faulty variants are due to their faults. */
@Tag("ci")
final class MemoryConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "memory?port=true&group=true";
    }

    @Override
    protected Transports transports() {
        return Transports.of(List.of(new MemoryTransport(Fault.NONE, WireProtocol.TCP)), List.of());
    }
}
