package io.fizeau.plugins.grpc;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Relief;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.plugins.loop.OptionalTlsTransport;
import io.fizeau.transports.tls.engine.TlsContexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * gRPC over grpc-java's Netty transport. Client and server use the direct executor, so all callbacks run on the event loop,
 * unless the handler blocks, which gRPC forbids on that executor. Messages are opaque bytes, so the results exclude serialisation. Stateless.
 */
public final class GrpcTransport extends OptionalTlsTransport {
    private static final Option<RpcType> RPC = Option.choice(
            "rpc",
            RpcType.class,
            RpcType.STREAM,
            "one bidirectional stream per connection, or one unary call per request");

    /** The limit of gRPC's auto-tuning. */
    private static final int MAX_TUNED_WINDOW_BYTES = 8 << 20;

    private static final Option<Integer> WINDOW = Option.bytes(
                    "windowBytes",
                    1 << 20,
                    1 << 10,
                    1 << 28,
                    "HTTP/2 flow control window; unless set explicitly, gRPC enlarges it up to 8m")
            .relieving(Relief.WINDOW)
            .differingWhenUnset();
    private static final Option<CallbackExecutor> EXECUTOR = Option.choice(
                    "executor",
                    CallbackExecutor.class,
                    CallbackExecutor.DIRECT,
                    "where callbacks run: on the event loop, or in gRPC's default thread pool, which a handler that blocks selects")
            .relieving(Relief.WAKE_UPS, CallbackExecutor.DIRECT)
            .differingWhenUnset();

    /** Creates the transport. Called by the service loader. */
    public GrpcTransport() {}

    @Override
    public String name() {
        return "grpc";
    }

    @Override
    public String description() {
        return "gRPC over Netty: a bidirectional stream, or independent calls with rpc=unary";
    }

    @Override
    public List<Option<?>> options() {
        final List<Option<?>> options = new ArrayList<>(super.options());
        options.addAll(0, List.of(RPC, StandardOptions.ORDERED, WINDOW, EXECUTOR));
        return List.copyOf(options);
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        if (hasPool(settings) && needsCallerLoop(settings)) {
            throw TransportException.badRequest(
                    "grpc: executor=application cannot be combined with threading=caller, wait=spin or idle, because its event loop blocks");
        }
        if (settings.get(TlsContexts.RESUME)) {
            throw TransportException.badRequest("grpc does not support resume=true: use netty or http2");
        }
        final Guarantees guarantees = super.guarantees(settings);
        if (settings.get(RPC) == RpcType.STREAM) {
            return guarantees.with(Guarantee.DUPLEX);
        }
        return settings.get(StandardOptions.ORDERED) ? guarantees : guarantees.without(Guarantee.ORDERED);
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return hasPool(settings)
                ? new ThreadingSupport(Set.of(ThreadingMode.INTERNAL), Set.of(ThreadingMode.INTERNAL))
                : super.threadingSupport(settings);
    }

    @Override
    public Settings forBlockingHandler(final Settings settings) {
        return needsCallerLoop(settings) ? settings : settings.withDefault(EXECUTOR, CallbackExecutor.APPLICATION);
    }

    @Override
    public boolean takesExecutor(final Settings settings) {
        return settings.get(RPC) == RpcType.UNARY && !settings.get(StandardOptions.ORDERED);
    }

    @Override
    protected boolean isInternal(final Settings settings) {
        return hasPool(settings) || super.isInternal(settings);
    }

    private static boolean hasPool(final Settings settings) {
        return settings.get(EXECUTOR) == CallbackExecutor.APPLICATION;
    }

    @Override
    public int windowBytes(final Settings settings) {
        return settings.isExplicit(WINDOW) ? settings.get(WINDOW) : MAX_TUNED_WINDOW_BYTES;
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return new GrpcNode(
                loopSettings(settings),
                new GrpcSettings(
                        settings.get(RPC),
                        settings.get(StandardOptions.ORDERED),
                        settings.get(WINDOW),
                        !settings.isExplicit(WINDOW),
                        hasPool(settings)),
                tls(settings),
                context);
    }

    private enum CallbackExecutor {
        DIRECT,
        APPLICATION
    }
}
