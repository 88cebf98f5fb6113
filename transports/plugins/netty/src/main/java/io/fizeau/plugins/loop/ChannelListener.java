package io.fizeau.plugins.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Listener;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ServerChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A listener on a Netty server channel. Its accessors and counters are thread-safe. */
public final class ChannelListener implements Listener {
    private final LoopNode node;
    private final ServerChannel channel;
    private final AtomicLong acceptedCount = new AtomicLong();
    private final AtomicLong rejectedCount = new AtomicLong();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile @Nullable Address address; // written once, after the bind

    /** Creates a listener whose channel is not yet bound. */
    public ChannelListener(final LoopNode node) {
        this.node = node;
        this.channel = node.settings().io().newServerChannel();
    }

    /** Returns the server channel, which {@link LoopNode#bind} registers and binds. */
    public ServerChannel channel() {
        return channel;
    }

    /**
     * Binds the channel, and blocks until it accepts connections.
     *
     * @param initializer sets up each accepted channel, on the event loop.
     * @throws IOException if the address cannot be bound.
     */
    public Listener bind(final InetSocketAddress localAddress, final Consumer<Channel> initializer) throws IOException {
        final ChannelFactory<ServerChannel> channelFactory = this::channel;
        final ChannelFuture bound = new ServerBootstrap()
                .group(node.driver().eventLoop())
                .channelFactory(channelFactory)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(final Channel accepted) {
                        initializer.accept(accepted);
                    }
                })
                .bind(localAddress);
        node.driver().await(bound);
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause());
        }
        return onBound();
    }

    /** Counts an accepted connection. */
    public void onAccepted() {
        acceptedCount.incrementAndGet();
    }

    /** Counts a connection whose peer violated the protocol. */
    public void onRejected() {
        rejectedCount.incrementAndGet();
    }

    /** Records the address of the bound channel, and returns this listener. */
    public Listener onBound() {
        address = HostPort.of((InetSocketAddress) channel.localAddress());
        return this;
    }

    @Override
    public Address address() {
        return Objects.requireNonNull(address, "not bound");
    }

    @Override
    public ThreadingMode threadingMode() {
        return node.threadingMode();
    }

    @Override
    public long acceptedCount() {
        return acceptedCount.get();
    }

    @Override
    public long rejectedCount() {
        return rejectedCount.get();
    }

    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            final LoopDriver driver = node.driver();
            driver.await(channel.close());
            // With NIO and io_uring, the kernel releases the port only in a later iteration.
            driver.await(driver.eventLoop().schedule(() -> {}, 1, TimeUnit.MILLISECONDS));
        }
    }
}
