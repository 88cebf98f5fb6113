package io.fizeau.core.layer;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;

/**
 * A layer that encodes each message on sending and decodes it on receipt, for example to add a checksum or
 * compression. An implementation supplies a {@link Transform} and its maximum overhead per message. This interface wraps
 * the nodes, listeners, connections and handlers, propagates all return codes, and does not allocate in steady state.
 *
 * <pre>{@code
 * public final class ChecksumLayer implements TransformLayer {
 *     public String name() { return "checksum"; }
 *     public String description() { return "appends a 4-byte checksum to each message"; }
 *     public TransformSource source(Settings settings, Guarantees guarantees) { return isClient -> new Checksum(); }
 *     public int maxOverheadBytes(Settings settings, int messageBytes) { return 4; }
 * }
 * }</pre>
 *
 * <p>List the class in {@code META-INF/services/io.fizeau.core.transport.Layer}.
 */
public interface TransformLayer extends Layer {
    /**
     * Creates the transform factory of a node and loads the state that its transforms share. Called once per node.
     *
     * @param settings values for {@link #options()}.
     * @param underlyingGuarantees the guarantees of the underlying stack.
     * @throws TransportException if a required resource is unavailable.
     */
    TransformSource source(Settings settings, Guarantees underlyingGuarantees);

    /**
     * Returns the maximum number of bytes that encoding adds to a message of the given length. The result must not be
     * negative and must not decrease as the length grows.
     *
     * @param settings values for {@link #options()}.
     */
    int maxOverheadBytes(Settings settings, int messageBytes);

    /**
     * {@inheritDoc}
     *
     * @throws TransportException if the underlying transport does not preserve message boundaries, or its maximum message
     *     length is too small for this layer.
     */
    @Override
    default Guarantees guarantees(final Settings settings, final Guarantees underlyingGuarantees) {
        if (!underlyingGuarantees.has(Guarantee.KEEPS_BOUNDARIES)) {
            throw TransportException.badRequest(
                    "layer " + name() + " requires a transport that preserves message boundaries");
        }
        final int maxMessageBytes =
                TransformNodeConfig.maxMessageBytes(this, settings, underlyingGuarantees.maxMessageBytes());
        return underlyingGuarantees.withMaxMessageBytes(maxMessageBytes);
    }

    @Override
    default Node wrap(
            final Settings settings,
            final Guarantees underlyingGuarantees,
            final Node underlyingNode,
            final NodeContext context) {
        return new TransformNode(underlyingNode, TransformNodeConfig.of(this, settings, underlyingGuarantees, context));
    }

    /** A node that wraps each connection of the underlying node in a {@link TransformConnection}. */
    final class TransformNode implements Node {
        private final Node underlyingNode;
        private final TransformNodeConfig config;

        TransformNode(final Node underlyingNode, final TransformNodeConfig config) {
            this.underlyingNode = underlyingNode;
            this.config = config;
        }

        @Override
        public Listener listen(final Address address, final ConnectionHandler handler) {
            final RejectionCounters counters = new RejectionCounters();
            return counters.decorate(underlyingNode.listen(
                    address, new LayeredAcceptHandler(() -> new TransformConnection(config, handler, counters))));
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler handler) {
            final TransformConnection connection = new TransformConnection(config, handler, null);
            connection.bind(underlyingNode.connect(address, connection));
            return connection;
        }

        @Override
        public int poll(final int limit) {
            return underlyingNode.poll(limit);
        }

        @Override
        public void wakeUp() {
            underlyingNode.wakeUp();
        }

        @Override
        public void close() {
            underlyingNode.close();
        }
    }
}
