package io.fizeau.transports.datagram.node;

import io.fizeau.transports.datagram.session.DatagramBuffer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.jspecify.annotations.Nullable;

/** The connected socket of one client connection. The kernel discards datagrams from other addresses. */
final class ClientDatagramSocket extends NodeSocket {
    private @Nullable DatagramConnection connection; // written once, before the socket is added to the node
    private boolean isConnected; // written once, before the socket is added to the node

    ClientDatagramSocket(final DatagramNode node, final DatagramChannel channel, final String addressText) {
        super(node, channel, addressText);
    }

    void attach(final DatagramConnection newConnection) {
        connection = newConnection;
    }

    /** Connects the channel. Call before adding the socket to the node. A failure is reported in a later poll. */
    void connect(final InetSocketAddress peer) {
        try {
            channel.connect(peer);
            isConnected = true;
        } catch (final IOException e) {
            markUnreachable();
        }
    }

    @Override
    boolean receive(final DatagramBuffer buffer) {
        final DatagramConnection currentConnection = connection;
        if (currentConnection == null || !isConnected) {
            return false;
        }
        final ByteBuffer bytes = buffer.byteBuffer().clear();
        int length = 0;
        try {
            length = channel.read(bytes);
        } catch (final IOException e) {
            onFailure("receive from", e);
        }
        if (length <= 0) {
            // An empty datagram is indistinguishable from no datagram and ends this batch.
            if (isUnreachable()) {
                node.loop.markDirty(currentConnection);
            }
            return false;
        }
        lock();
        try {
            final long nowNs = nowNs();
            currentConnection.session().onDatagram(buffer, 0, length, nowNs);
            currentConnection.onDatagramReceived(nowNs);
        } finally {
            unlock();
        }
        return true;
    }

    @Override
    public boolean send(
            final InetSocketAddress remoteAddress, final DatagramBuffer buffer, final int offset, final int length) {
        if (!isConnected) {
            return true;
        }
        try {
            return channel.write(NodeSocket.byteBufferOf(buffer, offset, length)) > 0;
        } catch (final IOException e) {
            onFailure("send to", e);
            return true;
        }
    }

    @Override
    void onConnectionClosed(final DatagramConnection closedConnection) {
        lock();
        try {
            closedConnection.session().close();
        } finally {
            unlock();
        }
        node.close(this);
    }
}
