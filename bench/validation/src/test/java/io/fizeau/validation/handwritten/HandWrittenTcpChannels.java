package io.fizeau.validation.handwritten;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/** Opens non-blocking socket channels with TCP_NODELAY. */
final class HandWrittenTcpChannels {
    private static final long ACCEPT_PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private HandWrittenTcpChannels() {}

    static SocketChannel connect(final HostPort serverAddress) throws IOException {
        return configure(SocketChannel.open(serverAddress.resolve()));
    }

    static HandWrittenServerLoop listen(final ChannelServerLoop loop) throws IOException {
        final ServerSocketChannel serverChannel = ServerSocketChannel.open();
        serverChannel.bind(HostPort.loopback().resolve());
        serverChannel.configureBlocking(false);
        return new SingleClientServer(serverChannel, loop);
    }

    private static SocketChannel configure(final SocketChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.configureBlocking(false);
        return channel;
    }

    /** Serves a client's connection until it closes or the server is stopped. */
    interface ChannelServerLoop {
        void run(SocketChannel channel, HandWrittenServerContext context) throws IOException;
    }

    /** Accepts and serves one client. */
    private record SingleClientServer(ServerSocketChannel channel, ChannelServerLoop loop)
            implements HandWrittenServerLoop {
        @Override
        public Address address() {
            try {
                return HostPort.of((InetSocketAddress) channel.getLocalAddress());
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void serve(final HandWrittenServerContext context) throws IOException {
            while (context.isRunning()) {
                try (SocketChannel clientChannel = channel.accept()) {
                    if (clientChannel != null) {
                        loop.run(configure(clientChannel), context);
                        return;
                    }
                }
                LockSupport.parkNanos(ACCEPT_PARK_NS);
            }
        }

        @Override
        public void close() {
            CloseHelper.close(channel);
        }
    }
}
