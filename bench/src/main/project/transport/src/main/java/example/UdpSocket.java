package example;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.SendStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.UnsafeBuffer;

/** A UDP socket that demultiplexes datagrams to connections by sender address. */
final class UdpSocket implements Listener {
    private final Map<SocketAddress, UdpConnection> peers = new ConcurrentHashMap<>();
    private final DatagramChannel channel;
    private final ConnectionHandler handler;
    private final ErrorHandler errors;
    private final int maxMessageBytes;
    private final ByteBuffer receiveBuffer;
    private final UnsafeBuffer message;
    private final ByteBuffer sendBuffer;
    private volatile boolean isAccepting; // written by the thread that closes the listener
    private volatile long acceptedCount; // written by the polling thread

    UdpSocket(
            DatagramChannel channel,
            ConnectionHandler handler,
            ErrorHandler errors,
            int maxMessageBytes,
            boolean isAccepting) {
        this.channel = channel;
        this.handler = handler;
        this.errors = errors;
        this.maxMessageBytes = maxMessageBytes;
        this.isAccepting = isAccepting;
        this.receiveBuffer = ByteBuffer.allocateDirect(maxMessageBytes);
        this.message = new UnsafeBuffer(receiveBuffer);
        this.sendBuffer = ByteBuffer.allocateDirect(maxMessageBytes);
    }

    UdpConnection openConnection(SocketAddress peer) {
        UdpConnection connection = new UdpConnection(this, (InetSocketAddress) peer, handler, errors, isAccepting);
        peers.put(peer, connection);
        connection.open(); // there is no handshake to wait for
        return connection;
    }

    int poll(int limit) {
        int workCount = 0;
        for (UdpConnection connection : peers.values()) {
            workCount += connection.redeliver();
        }
        try {
            while (workCount < limit) {
                SocketAddress sender = channel.receive(receiveBuffer.clear());
                if (sender == null) {
                    break;
                }
                UdpConnection connection = peers.get(sender);
                if (connection == null && isAccepting) {
                    connection = openConnection(sender);
                    acceptedCount++;
                }
                if (connection != null) {
                    connection.onDatagram(message, receiveBuffer.position());
                    workCount++;
                }
            }
        } catch (ClosedChannelException e) {
            return workCount; // closed by another thread in the middle of the poll
        } catch (IOException e) {
            errors.onError(e);
        }
        return workCount;
    }

    SendStatus send(InetSocketAddress peer, DirectBuffer buffer, int offset, int length) {
        try {
            sendBuffer.clear();
            buffer.getBytes(offset, sendBuffer, length);
            sendBuffer.flip();
            return channel.send(sendBuffer, peer) == 0 && length > 0 ? SendStatus.BACK_PRESSURED : SendStatus.ACCEPTED;
        } catch (ClosedChannelException e) {
            return SendStatus.CLOSED;
        } catch (IOException e) {
            return SendStatus.ACCEPTED; // the kernel did not send the message, which counts as a lost datagram
        }
    }

    void remove(InetSocketAddress peer) {
        peers.remove(peer);
        if (!isAccepting && peers.isEmpty()) {
            UdpNode.closeUnchecked(channel);
        }
    }

    int maxMessageBytes() {
        return maxMessageBytes;
    }

    void closeAll() {
        close();
        peers.values().forEach(UdpConnection::close);
        UdpNode.closeUnchecked(channel);
    }

    @Override
    public Address address() {
        try {
            return HostPort.of((InetSocketAddress) channel.getLocalAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public ThreadingMode threadingMode() {
        return ThreadingMode.CALLER;
    }

    @Override
    public long acceptedCount() {
        return acceptedCount;
    }

    @Override
    public long rejectedCount() {
        return 0; // every datagram is a valid message
    }

    @Override
    public void close() {
        isAccepting = false;
        if (peers.isEmpty()) {
            UdpNode.closeUnchecked(channel);
        }
    }
}
