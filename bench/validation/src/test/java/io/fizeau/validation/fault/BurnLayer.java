package io.fizeau.validation.fault;

import io.fizeau.core.address.Address;
import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A layer that busy-spins for a known time in each send and leaves the message unchanged, so that its effect on the
 * round-trip time is known. It applies only on the client side, so each round trip is delayed once.
 *
 * <p>The layer and its clock reads add a cost of their own, so only the difference between two delays is exact.
 * {@link FaultPlugin} installs it.
 */
public final class BurnLayer implements TransformLayer {
    private static final Option<Integer> SPIN_NS_OPTION =
            Option.integer("ns", 500, 0, 1_000_000, "the time for which each client-side send spins, in nanoseconds");

    /** Creates the layer; called by the service loader. */
    public BurnLayer() {}

    @Override
    public String name() {
        return "burn";
    }

    @Override
    public String description() {
        return "spins for a known time in each send";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(SPIN_NS_OPTION);
    }

    @Override
    public TransformSource source(final Settings settings, final Guarantees below) {
        final int spinTimeNs = settings.get(SPIN_NS_OPTION);
        return isConnecting -> new BurnTransform(spinTimeNs);
    }

    @Override
    public int maxOverheadBytes(final Settings settings, final int messageBytes) {
        return 0;
    }

    @Override
    public Node wrap(
            final Settings settings, final Guarantees guarantees, final Node below, final NodeContext context) {
        return new ClientOnlyNode(TransformLayer.super.wrap(settings, guarantees, below, context), below);
    }

    /** A transform that spins, and copies the message as every transform must. */
    private static final class BurnTransform implements Transform {
        private final long spinNs;

        BurnTransform(final int spinTimeNs) {
            this.spinNs = spinTimeNs;
        }

        @Override
        public int encode(
                final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
            final long startNs = System.nanoTime();
            target.putBytes(0, message, offset, length);
            long nowNs;
            do {
                nowNs = System.nanoTime();
            } while (nowNs - startNs < spinNs);
            return length;
        }

        @Override
        public DecodeResult decode(
                final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
            message.wrap(encoded, offset, length);
            return DecodeResult.MESSAGE;
        }
    }

    /**
     * A node that applies the layer to outgoing connections, but not to listeners.
     *
     * @param layeredNode the node used to connect.
     * @param below the node used to listen.
     */
    private record ClientOnlyNode(Node layeredNode, Node below) implements Node {
        @Override
        public Listener listen(final Address address, final ConnectionHandler handler) {
            return below.listen(address, handler);
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler handler) {
            return layeredNode.connect(address, handler);
        }

        @Override
        public int poll(final int limit) {
            return below.poll(limit);
        }

        @Override
        public void close() {
            layeredNode.close();
        }
    }
}
