package io.fizeau.plugins.netty;

import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.plugins.loop.LoopTransport;

/** Length-prefixed messages over TCP, with Netty's default allocator, water marks and socket options. Stateless. */
public final class NettyTransport extends LoopTransport {
    /** Creates the transport. Called by the service loader. */
    public NettyTransport() {}

    @Override
    public String name() {
        return "netty";
    }

    @Override
    public String description() {
        return "TCP over Netty, with the handlers on its event loop";
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        return super.guarantees(settings).with(Guarantee.DUPLEX, Guarantee.REJECTS_GARBAGE);
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return new NettyNode(loopSettings(settings), context);
    }
}
