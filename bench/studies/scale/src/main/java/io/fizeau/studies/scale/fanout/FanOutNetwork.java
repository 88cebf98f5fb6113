package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.core.address.Address;
import io.fizeau.core.transport.Node;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Where the publisher and the subscribers are.
 *
 * @param publisher its node must be polled by the publishing thread without blocking, or have internal threads.
 * @param serverAddress returns the address at which the subscriber with an index reaches the server.
 * @param nodeFactory opens a node for each subscriber, and keeps its ownership; empty if they use the publisher's node.
 */
public record FanOutNetwork(
        ClientContext publisher, IntFunction<Address> serverAddress, Optional<Supplier<Node>> nodeFactory) {
    /** Puts all on one node and one path. */
    public FanOutNetwork(final ClientContext context) {
        this(context, index -> context.address(), Optional.empty());
    }
}
