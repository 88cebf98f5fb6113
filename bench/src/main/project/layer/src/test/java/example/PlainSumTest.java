package example;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.tck.TransportConformance;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import java.util.List;

/** Runs the TCK on the layer over an in-process transport. */
final class PlainSumTest extends TransportConformance {
    @Override
    protected String spec() {
        return "memory+plain-sum";
    }

    @Override
    protected Transports transports() {
        return Transports.of(List.of(new MemoryTransport(Fault.NONE)), List.of(new PlainSum()));
    }
}
