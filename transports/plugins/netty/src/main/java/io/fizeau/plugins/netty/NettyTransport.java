package io.fizeau.plugins.netty;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.plugins.loop.OptionalTlsTransport;
import io.fizeau.transports.socket.SocketOptions;
import java.util.ArrayList;
import java.util.List;

/** Length-prefixed messages over TCP, with Netty's defaults. Stateless. */
public final class NettyTransport extends OptionalTlsTransport {
    static final Option<Integer> HIGH_WATER_MARK = Option.bytes(
            "highWaterMark", 64 << 10, 2, 1 << 28, "unwritten bytes above which a channel is not writable");
    static final Option<Integer> LOW_WATER_MARK = Option.bytes(
            "lowWaterMark",
            32 << 10,
            1,
            1 << 28,
            "unwritten bytes below which it is writable again; unless set explicitly, half of highWaterMark");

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
    public List<Option<?>> options() {
        final List<Option<?>> options = new ArrayList<>(super.options());
        options.addAll(List.of(
                SocketOptions.NO_DELAY,
                SocketOptions.SEND_BUFFER,
                SocketOptions.RECEIVE_BUFFER,
                HIGH_WATER_MARK,
                LOW_WATER_MARK));
        return List.copyOf(options);
    }

    @Override
    protected Settings resolve(final Settings settings) {
        final int highBytes = settings.get(HIGH_WATER_MARK);
        final Settings resolved = settings.withDefault(LOW_WATER_MARK, highBytes / 2);
        TransportException.requireInRange(LOW_WATER_MARK.name(), resolved.get(LOW_WATER_MARK), 1, highBytes);
        return resolved;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        return super.guarantees(resolve(settings)).with(Guarantee.DUPLEX, Guarantee.REJECTS_GARBAGE);
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return new NettyNode(loopSettings(settings), resolve(settings), tls(settings), context);
    }
}
