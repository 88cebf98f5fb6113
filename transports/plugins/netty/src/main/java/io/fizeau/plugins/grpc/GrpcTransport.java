package io.fizeau.plugins.grpc;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.plugins.loop.LoopTransport;
import java.util.ArrayList;
import java.util.List;

/**
 * Plaintext gRPC over grpc-java's Netty transport. Client and server use the direct executor, so all callbacks run on the
 * event loop. Messages are opaque bytes, so the results exclude serialisation. Stateless.
 */
public final class GrpcTransport extends LoopTransport {
    private static final Option<RpcType> RPC = Option.choice(
            "rpc",
            RpcType.class,
            RpcType.STREAM,
            "one bidirectional stream per connection, or one unary call per request");

    /** Creates the transport. Called by the service loader. */
    public GrpcTransport() {}

    @Override
    public String name() {
        return "grpc";
    }

    @Override
    public String description() {
        return "plaintext gRPC over Netty: a bidirectional stream, or unary calls with rpc=unary";
    }

    @Override
    public List<Option<?>> options() {
        final List<Option<?>> options = new ArrayList<>(super.options());
        options.add(0, RPC);
        return List.copyOf(options);
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final Guarantees guarantees = super.guarantees(settings);
        return settings.get(RPC) == RpcType.STREAM ? guarantees.with(Guarantee.DUPLEX) : guarantees;
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return new GrpcNode(loopSettings(settings), settings.get(RPC), context);
    }
}
