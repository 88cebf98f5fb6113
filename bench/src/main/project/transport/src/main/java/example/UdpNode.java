package example;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.ErrorHandler;

/** A node that owns one socket per listener and one per client connection. */
final class UdpNode implements Node {
    private final List<UdpSocket> sockets = new CopyOnWriteArrayList<>();
    private final int maxMessageBytes;
    private final ErrorHandler errors;

    UdpNode(int maxMessageBytes, ErrorHandler errors) {
        this.maxMessageBytes = maxMessageBytes;
        this.errors = errors;
    }

    @Override
    public Listener listen(Address address, ConnectionHandler handler) {
        DatagramChannel channel = openChannel();
        try {
            channel.bind(hostPort(address).resolve());
        } catch (IOException e) {
            closeUnchecked(channel);
            throw new TransportException(
                    RecoveryAction.RETRY,
                    "cannot listen on " + address.text() + ": " + e.getMessage() + "; choose another port, or 0",
                    e);
        }
        return register(new UdpSocket(channel, handler, errors, maxMessageBytes, true));
    }

    @Override
    public Connection connect(Address address, ConnectionHandler handler) {
        InetSocketAddress peer = hostPort(address).resolve();
        return register(new UdpSocket(openChannel(), handler, errors, maxMessageBytes, false)).openConnection(peer);
    }

    @Override
    public int poll(int limit) {
        int workCount = 0;
        for (int i = 0; i < sockets.size() && workCount < limit; i++) {
            workCount += sockets.get(i).poll(limit - workCount);
        }
        return workCount;
    }

    @Override
    public void close() {
        sockets.forEach(UdpSocket::closeAll);
        sockets.clear();
    }

    private UdpSocket register(UdpSocket socket) {
        sockets.add(socket);
        return socket;
    }

    private static HostPort hostPort(Address address) {
        if (address instanceof HostPort hostPort) {
            return hostPort;
        }
        throw TransportException.badRequest("plain-udp needs host:port, not " + address.text());
    }

    private static DatagramChannel openChannel() {
        try {
            DatagramChannel channel = DatagramChannel.open();
            channel.configureBlocking(false);
            return channel;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void closeUnchecked(DatagramChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
