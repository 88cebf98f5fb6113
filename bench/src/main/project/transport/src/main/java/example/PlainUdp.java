package example;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.Transport;
import io.fizeau.core.transport.WireProtocol;
import java.util.EnumSet;
import java.util.List;

/** An unreliable transport that sends each message as one UDP datagram. */
public final class PlainUdp implements Transport {
    private static final Option<Integer> MAX_MESSAGE = StandardOptions.maxMessage(65_507, 1, 65_507);

    @Override
    public String name() {
        return "plain-udp";
    }

    @Override
    public String description() {
        return "plain UDP: one datagram per message, which may be lost";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(MAX_MESSAGE);
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.UDP;
    }

    @Override
    public Guarantees guarantees(Settings settings) {
        return Guarantees.of(
                settings.get(MAX_MESSAGE),
                Guarantee.KEEPS_BOUNDARIES,
                Guarantee.DUPLEX,
                Guarantee.CROSSES_PROCESSES,
                Guarantee.CROSSES_HOSTS);
    }

    @Override
    public ThreadingSupport threadingSupport(Settings settings) {
        return new ThreadingSupport(EnumSet.of(ThreadingMode.CALLER), EnumSet.of(ThreadingMode.CALLER));
    }

    @Override
    public Address loopbackAddress(Settings settings) {
        return HostPort.loopback();
    }

    @Override
    public Node open(Settings settings, NodeContext context) {
        return new UdpNode(settings.get(MAX_MESSAGE), context.errors());
    }
}
