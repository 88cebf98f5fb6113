package io.fizeau.bench.suite.baseline;

import io.fizeau.bench.suite.baseline.BaselineServer.Serving;
import io.fizeau.bench.suite.baseline.BaselineServer.ServingRun;
import io.fizeau.bench.suite.baseline.BaselineTrial.RoundTrips;
import io.fizeau.bench.suite.baseline.Loop.LoopSettings;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/** Round trips over a socket channel: a write and a spinning read, at both ends. */
final class TcpNioPingPong {
    private TcpNioPingPong() {}

    /** The near end. */
    static final class Client extends NearEnd implements RoundTrips {
        private final SocketChannel channel;
        private final ByteBuffer frame;
        private final UnsafeBuffer view;
        private long next;

        Client(final LoopSettings settings, final SocketChannel channel, final SpinTimeout patience) {
            super(settings, channel, patience);
            this.channel = channel;
            this.frame = ByteBuffer.allocateDirect(Frames.PREFIX_BYTES + messageBytes);
            this.view = new UnsafeBuffer(frame);
        }

        @Override
        public long roundTrip() {
            final long sequence = next++;
            view.putInt(0, messageBytes, ByteOrder.LITTLE_ENDIAN);
            frames.write(view, Frames.PREFIX_BYTES, sequence);
            try {
                frame.clear();
                while (channel.write(frame) == 0 || frame.hasRemaining()) {
                    patience.idle(sequence);
                }
                frame.clear();
                while (frame.hasRemaining()) {
                    final int count = channel.read(frame);
                    if (count == 0) {
                        patience.idle(sequence);
                    } else if (count < 0) {
                        throw new EOFException("the server has closed the connection");
                    }
                }
            } catch (final IOException e) {
                throw patience.failure("the connection broke: " + e.getMessage(), e);
            }
            frames.check(view, Frames.PREFIX_BYTES, view.getInt(0, ByteOrder.LITTLE_ENDIAN), sequence);
            return sequence;
        }
    }

    /** The far end. */
    static Serving server(final LoopSettings settings) throws IOException {
        return TcpChannels.listen((channel, run) -> echo(settings.messageBytes(), channel, run));
    }

    private static void echo(final int messageBytes, final SocketChannel channel, final ServingRun run)
            throws IOException {
        final ByteBuffer frame = ByteBuffer.allocateDirect(Frames.PREFIX_BYTES + messageBytes);
        final UnsafeBuffer view = new UnsafeBuffer(frame);
        final Frames frames = new Frames(messageBytes);
        long next = 0;
        while (run.isOn()) {
            final int count = channel.read(frame);
            if (count < 0) {
                return;
            }
            if (frame.hasRemaining()) {
                Thread.onSpinWait();
                continue;
            }
            frames.check(view, Frames.PREFIX_BYTES, view.getInt(0, ByteOrder.LITTLE_ENDIAN), next);
            frame.flip();
            while (frame.hasRemaining() && run.isOn()) {
                channel.write(frame);
            }
            frame.clear();
            run.arrived(++next);
        }
    }

    /** Opens socket channels that do not block, with TCP_NODELAY. */
    static final class TcpChannels {
        private static final long ACCEPT_PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

        private TcpChannels() {}

        static SocketChannel connect(final HostPort server) throws IOException {
            return configured(SocketChannel.open(server.resolve()));
        }

        static Serving listen(final ClientLoop loop) throws IOException {
            final ServerSocketChannel listening = ServerSocketChannel.open();
            listening.bind(HostPort.loopback().resolve());
            listening.configureBlocking(false);
            return new Listening(listening, loop);
        }

        private static SocketChannel configured(final SocketChannel channel) throws IOException {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.configureBlocking(false);
            return channel;
        }

        /** What the far end does with the connection of its client, until that has gone or the run is stopped. */
        interface ClientLoop {
            void run(SocketChannel channel, ServingRun run) throws IOException;
        }

        /** A port at which one client is awaited, and served. */
        private record Listening(ServerSocketChannel channel, ClientLoop loop) implements Serving {
            @Override
            public Address address() {
                try {
                    return HostPort.of((InetSocketAddress) channel.getLocalAddress());
                } catch (final IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public void serve(final ServingRun run) throws IOException {
                while (run.isOn()) {
                    try (SocketChannel accepted = channel.accept()) {
                        if (accepted != null) {
                            loop.run(configured(accepted), run);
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
}
