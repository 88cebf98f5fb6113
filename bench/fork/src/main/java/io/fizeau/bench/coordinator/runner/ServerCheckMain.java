package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.server.ServerProcess;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.link.LinkClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Starts servers on another host and connects to them, on the JDK and with the options of a fork. Stateless. */
public final class ServerCheckMain {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

    private ServerCheckMain() {}

    /** Checks the server of each spec. If one fails, prints the reason last and exits with 1. */
    public static void main(final String[] specs) {
        final LinkClient link = LinkClient.current().orElseThrow();
        for (final String spec : specs) {
            final List<Throwable> errors = new CopyOnWriteArrayList<>();
            try (ServerProcess server = ServerProcess.startRemote(link, spec, ServerSettings.unpinned());
                    Node node = Transports.installed().resolve(spec).open(NodeContext.named("check", errors::add))) {
                Connections.awaitOpen(
                        node,
                        node.connect(server.address(), (source, buffer, offset, length) -> Delivery.CONSUMED),
                        CONNECT_TIMEOUT);
            } catch (final TransportException e) {
                System.err.println(spec + " does not work between the hosts: " + e.getMessage()
                        + (errors.isEmpty() ? "" : "; " + TransportException.messageOf(errors.get(0)))
                        + "; a file or a program that an option names must be the same on each host");
                System.exit(1);
            }
        }
        System.exit(0);
    }
}
