package io.fizeau.core.tck.rig;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A UDP relay between one client and a server that drops datagrams in both directions. Runs on its own thread. */
final class LossyRelay implements AutoCloseable, Runnable {
    private static final int LOSS_PERCENT = 5;
    private static final long PARK_NS = 20_000;

    private final DatagramChannel clientChannel;
    private final DatagramChannel serverChannel;
    private final Address address;
    private final Random random = new Random(1);
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 16);
    private @Nullable SocketAddress client;

    LossyRelay(final HostPort server) throws IOException {
        clientChannel = DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        serverChannel = DatagramChannel.open().connect(server.resolve());
        clientChannel.configureBlocking(false);
        serverChannel.configureBlocking(false);
        address = HostPort.of((InetSocketAddress) clientChannel.getLocalAddress());
    }

    /** Returns the address that the client connects to. */
    Address address() {
        return address;
    }

    @Override
    public void run() {
        while (clientChannel.isOpen()) {
            try {
                if (!forwardToServer() && !forwardToClient()) {
                    LockSupport.parkNanos(PARK_NS);
                }
            } catch (final ClosedChannelException e) {
                return;
            } catch (final IOException e) {
                // One side has closed its port. Treat the datagram as lost.
                Thread.onSpinWait();
            }
        }
    }

    private boolean forwardToServer() throws IOException {
        final SocketAddress from = clientChannel.receive(buffer.clear());
        if (from == null) {
            return false;
        }
        client = from;
        if (shouldForward()) {
            serverChannel.write(buffer.flip());
        }
        return true;
    }

    private boolean forwardToClient() throws IOException {
        if (serverChannel.read(buffer.clear()) <= 0) {
            return false;
        }
        if (shouldForward()) {
            clientChannel.send(buffer.flip(), client);
        }
        return true;
    }

    private boolean shouldForward() {
        return random.nextInt(100) >= LOSS_PERCENT;
    }

    @Override
    public void close() throws IOException {
        clientChannel.close();
        serverChannel.close();
    }
}
