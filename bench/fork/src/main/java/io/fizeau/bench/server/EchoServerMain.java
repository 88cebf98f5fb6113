package io.fizeau.bench.server;

import io.fizeau.core.address.Address;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;

/** A managed process that returns every message as it is, whether or not it comes from a load generator. */
public final class EchoServerMain {
    private static final int POLL_LIMIT = 64;

    private EchoServerMain() {}

    /**
     * Serves until the process is terminated.
     *
     * @param args the spec of a transport that blocks in poll, and the address to listen on.
     */
    public static void main(final String[] args) {
        try (Node node = Transports.installed().resolve(args[0]).open(NodeContext.named("echo", error -> {}))) {
            node.listen(Address.parse(args[1]), (connection, buffer, offset, length) -> {
                connection.send(buffer, offset, length);
                return Delivery.CONSUMED;
            });
            while (true) {
                node.poll(POLL_LIMIT);
            }
        }
    }
}
