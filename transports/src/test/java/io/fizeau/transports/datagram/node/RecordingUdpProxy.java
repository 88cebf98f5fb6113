package io.fizeau.transports.datagram.node;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A UDP proxy between client and server that records all datagrams and can inject datagrams in both directions. */
final class RecordingUdpProxy implements AutoCloseable {
    private final DatagramChannel clientSide;
    private final DatagramChannel serverSide;
    private final Address address;
    private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    private final List<byte[]> fromClient = new ArrayList<>();
    private final List<byte[]> fromServer = new ArrayList<>();
    private @Nullable SocketAddress client;

    RecordingUdpProxy(final Address server) throws IOException {
        clientSide = DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        serverSide = DatagramChannel.open().connect(((HostPort) server).resolve());
        clientSide.configureBlocking(false);
        serverSide.configureBlocking(false);
        address = HostPort.of((InetSocketAddress) clientSide.getLocalAddress());
    }

    Address address() {
        return address;
    }

    /** Forwards all available datagrams and returns their count. */
    int pump() throws IOException {
        int count = 0;
        SocketAddress from = clientSide.isOpen() ? clientSide.receive(buffer.clear()) : null;
        while (from != null) {
            client = from;
            final byte[] datagram = copyDatagram();
            fromClient.add(datagram);
            serverSide.write(ByteBuffer.wrap(datagram));
            count++;
            from = clientSide.receive(buffer.clear());
        }
        while (clientSide.isOpen() && serverSide.read(buffer.clear()) > 0) {
            final byte[] datagram = copyDatagram();
            fromServer.add(datagram);
            toClient(datagram);
            count++;
        }
        return count;
    }

    private byte[] copyDatagram() {
        final byte[] datagram = new byte[buffer.flip().remaining()];
        buffer.get(datagram);
        return datagram;
    }

    void toServer(final byte[] datagram) throws IOException {
        serverSide.write(ByteBuffer.wrap(datagram));
    }

    void toClient(final byte[] datagram) throws IOException {
        clientSide.send(ByteBuffer.wrap(datagram), client);
    }

    List<byte[]> fromClient() {
        return fromClient;
    }

    List<byte[]> fromServer() {
        return fromServer;
    }

    /** Closes the client-facing socket, which makes its port unreachable. */
    void closeClientSide() throws IOException {
        clientSide.close();
    }

    @Override
    public void close() throws IOException {
        clientSide.close();
        serverSide.close();
    }
}
