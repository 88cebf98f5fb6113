package io.fizeau.bench.coordinator.plan;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.WireProtocol;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;

/** A kind of traffic that a firewall between two hosts can allow or block. */
public enum ProbeTraffic {
    /** TCP connections from the client. */
    TCP,
    /** UDP datagrams from the client, and the responses to their source. */
    UDP,
    /** UDP datagrams from the server to a port on which the client listens, as for Aeron. */
    UDP_TO_CLIENT;

    /** Returns the traffic of some transports. A transport that declares no wire protocol adds none. */
    public static Set<ProbeTraffic> of(final Collection<ConfiguredTransport> transports) {
        final Set<ProbeTraffic> traffic = EnumSet.noneOf(ProbeTraffic.class);
        for (final ConfiguredTransport transport : transports) {
            final WireProtocol protocol = transport.transport().wireProtocol();
            if (protocol == WireProtocol.TCP) {
                traffic.add(TCP);
            } else if (protocol.usesDatagrams()) {
                traffic.add(UDP);
                if (transport.listensOnClient()) {
                    traffic.add(UDP_TO_CLIENT);
                }
            }
        }
        return traffic;
    }

    /** Returns the protocols of some traffic, such as {@code TCP and UDP}. */
    public static String protocols(final Set<ProbeTraffic> traffic) {
        if (!traffic.contains(UDP)) {
            return "TCP";
        }
        return traffic.contains(TCP) ? "TCP and UDP" : "UDP";
    }
}
