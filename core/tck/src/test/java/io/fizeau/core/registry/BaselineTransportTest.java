package io.fizeau.core.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.Address;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import io.fizeau.core.transport.WireProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BaselineTransportTest {
    private final Transports transports = Transports.of(
            List.of(new MemoryTransport(Fault.NONE), new SecuredTransport("sealed", "memory?blocking=true")),
            List.of(new StubLayer()));

    @Test
    void shouldRemoveLayers() {
        assertThat(baseline("memory?threading=internal+wrap+wrap")).hasValue("memory?threading=internal");
        assertThat(baseline("memory?threading=internal")).isEmpty();
    }

    @Test
    void shouldRemoveBuiltInSecurity() {
        assertThat(baseline("sealed")).hasValue("memory?blocking=true");
        assertThat(baseline("sealed+wrap")).hasValue("memory?blocking=true");
    }

    @Test
    void shouldCarryOverSharedOptions() {
        assertThat(baseline("sealed?threading=internal&key=x&blocking=false"))
                .hasValue("memory?threading=internal&blocking=true");
    }

    private Optional<String> baseline(String spec) {
        return transports.baselineOf(transports.resolve(spec)).map(ConfiguredTransport::toString);
    }

    private record SecuredTransport(String name, String baseline) implements Transport {
        @Override
        public String description() {
            return "made up";
        }

        @Override
        public List<Option<?>> options() {
            List<Option<?>> options = new ArrayList<>(new MemoryTransport(Fault.NONE).options());
            options.add(Option.text("key", "", "made up"));
            return options;
        }

        @Override
        public Optional<String> withoutSecurity(Settings settings) {
            return Optional.of(baseline);
        }

        @Override
        public WireProtocol wireProtocol() {
            return WireProtocol.OTHER;
        }

        @Override
        public Guarantees guarantees(Settings settings) {
            return new MemoryTransport(Fault.NONE).guarantees(settings);
        }

        @Override
        public ThreadingSupport threadingSupport(Settings settings) {
            return ThreadingSupport.BOTH;
        }

        @Override
        public Address loopbackAddress(Settings settings) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Node open(Settings settings, NodeContext context) {
            throw new UnsupportedOperationException();
        }
    }

    private record StubLayer() implements TransformLayer {
        @Override
        public String name() {
            return "wrap";
        }

        @Override
        public String description() {
            return "made up";
        }

        @Override
        public int maxOverheadBytes(Settings settings, int messageBytes) {
            return 0;
        }

        @Override
        public TransformSource source(Settings settings, Guarantees below) {
            throw new UnsupportedOperationException();
        }
    }
}
