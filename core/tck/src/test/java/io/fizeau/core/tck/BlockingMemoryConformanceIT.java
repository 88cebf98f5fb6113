package io.fizeau.core.tck;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the TCK with blocking sends and polls, to verify that it never blocks on a message that will not arrive. */
@Tag("release")
final class BlockingMemoryConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "memory?blocking=true";
    }

    @Override
    protected Transports transports() {
        return Transports.of(List.of(new MemoryTransport(Fault.NONE)), List.of());
    }
}
