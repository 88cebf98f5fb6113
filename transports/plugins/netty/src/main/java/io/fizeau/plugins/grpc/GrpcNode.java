package io.fizeau.plugins.grpc;

import com.google.common.util.concurrent.MoreExecutors;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.transport.ConcurrentHandler;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import io.fizeau.plugins.loop.ChannelListener;
import io.fizeau.plugins.loop.LoopNode;
import io.fizeau.plugins.loop.LoopSettings;
import io.fizeau.transports.tls.engine.TlsContexts;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** A node whose gRPC servers and channels share its event loop. Each client connection has its own channel and socket. */
final class GrpcNode extends LoopNode {
    /** gRPC disables its idle mode at 30 days or more. */
    private static final int NO_IDLE_TIMEOUT_DAYS = 31;

    /** gRPC logs a stack trace whenever a peer closes with messages in flight. The field keeps the level from being lost. */
    private static final Logger GRPC_LOGGER = Logger.getLogger("io.grpc");

    static {
        GRPC_LOGGER.setLevel(Level.SEVERE);
    }

    private final GrpcSettings grpc;
    private final Optional<SslContext> serverTls;
    private final Optional<SslContext> clientTls;
    private final Optional<ExecutorService> applicationExecutor;
    private final List<Server> servers = new CopyOnWriteArrayList<>();

    GrpcNode(
            final LoopSettings settings,
            final GrpcSettings grpc,
            final Optional<TlsContexts> tls,
            final NodeContext context) {
        super(settings, context);
        this.grpc = grpc;
        this.serverTls = tls.map(contexts -> sslContext(contexts, true));
        this.clientTls = tls.map(contexts -> sslContext(contexts, false));
        // The cached pool of gRPC's default executor, with threads that the harness can pin. gRPC still submits the
        // callbacks of its
        // cancelled calls after the node has closed.
        this.applicationExecutor = grpc.hasApplicationExecutor()
                ? Optional.of(new ThreadPoolExecutor(
                        0,
                        Integer.MAX_VALUE,
                        1,
                        TimeUnit.MINUTES,
                        new SynchronousQueue<>(),
                        context.threads(ThreadRole.worker("application")),
                        new ThreadPoolExecutor.DiscardPolicy()))
                : Optional.empty();
    }

    /** gRPC creates its own engines, and reads the result of ALPN only from those of Netty's contexts. */
    private static SslContext sslContext(final TlsContexts contexts, final boolean isAccepted) {
        final SSLParameters parameters = contexts.parameters(isAccepted);
        parameters.setApplicationProtocols(new String[] {ApplicationProtocolNames.HTTP_2});
        final SslContext context = new JdkSslContext(
                contexts.context(isAccepted),
                !isAccepted,
                parameters.getCipherSuites() == null ? null : List.of(parameters.getCipherSuites()),
                IdentityCipherSuiteFilter.INSTANCE,
                new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2),
                parameters.getNeedClientAuth() ? ClientAuth.REQUIRE : ClientAuth.NONE,
                parameters.getProtocols(),
                false);
        return new DelegatingSslContext(context) {
            @Override
            protected void initEngine(final SSLEngine engine) {
                engine.setSSLParameters(parameters); // Netty's context has no named groups
            }
        };
    }

    boolean ordersCalls() {
        return grpc.ordersCalls();
    }

    /** Returns whether the server's unary calls of one connection run on several threads at once. */
    boolean overlapsCalls() {
        return applicationExecutor.isPresent() && !grpc.ordersCalls();
    }

    /** Returns an executor that runs its tasks one at a time and in order: in the pool, or without one on the calling thread. */
    Executor newSequentialExecutor() {
        return applicationExecutor.map(MoreExecutors::newSequentialExecutor).orElse(MoreExecutors.directExecutor());
    }

    @Override
    protected Listener bind(final InetSocketAddress address, final ConnectionHandler handler) throws IOException {
        final ChannelListener listener = new ChannelListener(this);
        final NettyServerBuilder builder = NettyServerBuilder.forAddress(address)
                .directExecutor()
                .bossEventLoopGroup(driver().eventLoop())
                .workerEventLoopGroup(driver().eventLoop())
                .channelFactory(listener::channel)
                .maxInboundMessageSize(settings().maxMessageBytes());
        applicationExecutor.ifPresent(builder::executor);
        if (!grpc.tunesWindow()) {
            builder.flowControlWindow(grpc.windowBytes());
        }
        serverTls.ifPresent(builder::sslContext);
        final ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(EchoService.NAME);
        if (grpc.rpcType() == RpcType.STREAM) {
            service.addMethod(EchoService.STREAM, (call, headers) -> {
                listener.onAccepted();
                return add(new ServerStreamConnection(this, call, handler)).start();
            });
        } else {
            final UnaryAcceptor acceptor = new UnaryAcceptor(this, listener, handler);
            builder.addTransportFilter(acceptor);
            if (overlapsCalls() && handler instanceof ConcurrentHandler concurrent) {
                concurrent.executor().ifPresent(builder::executor);
            }
            if (applicationExecutor.isPresent() && grpc.ordersCalls()) {
                builder.directExecutor().callExecutor(acceptor);
            }
            service.addMethod(EchoService.UNARY, (call, headers) -> acceptor.startCall(call));
        }
        final Server server = builder.addService(service.build()).build();
        final Future<?> started = callOffLoop(server::start);
        if (!started.isSuccess()) {
            throw started.cause() instanceof IOException failure ? failure : new IOException(started.cause());
        }
        servers.add(server);
        return listener.onBound();
    }

    @Override
    protected Connection startConnect(final HostPort address, final ConnectionHandler handler) {
        final NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address.resolve())
                .executor(newSequentialExecutor())
                .offloadExecutor(Runnable::run)
                .disableRetry()
                .idleTimeout(NO_IDLE_TIMEOUT_DAYS, TimeUnit.DAYS)
                .eventLoopGroup(driver().eventLoop())
                .channelFactory(settings().io()::newClientChannel)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, settings().connectTimeoutMs())
                .maxInboundMessageSize(settings().maxMessageBytes());
        if (!grpc.tunesWindow()) {
            builder.flowControlWindow(grpc.windowBytes());
        }
        clientTls.ifPresentOrElse(builder::sslContext, builder::usePlaintext);
        final ManagedChannel channel = builder.build();
        return grpc.rpcType() == RpcType.STREAM
                ? add(new ClientStreamConnection(this, channel, address, handler))
                        .start()
                : add(new ClientUnaryConnection(this, channel, address, handler))
                        .start();
    }

    @Override
    protected void beforeLoopCloses() {
        for (final Server server : servers) {
            final Future<?> stopped = callOffLoop(server::shutdownNow);
            if (!stopped.isSuccess()) {
                context().errors().onError(stopped.cause());
            }
        }
        applicationExecutor.ifPresent(GrpcNode::stop);
    }

    private static void stop(final ExecutorService executor) {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(1, TimeUnit.SECONDS)) {
                executor.shutdownNow();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs an action that waits for the event loop on a temporary thread, and runs the loop until it has finished. */
    private Future<?> callOffLoop(final Callable<?> action) {
        final Promise<Object> result = driver().eventLoop().newPromise();
        final Thread thread = context().threads().newThread(() -> {
            try {
                result.setSuccess(action.call());
            } catch (final Exception | Error e) {
                result.setFailure(e);
            }
        });
        thread.start();
        driver().await(result);
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return result;
    }
}
