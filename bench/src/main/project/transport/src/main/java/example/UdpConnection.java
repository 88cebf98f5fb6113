package example;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.SendStatus;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/** A UDP connection: the peer's address, and at most one message that awaits redelivery. */
final class UdpConnection implements Connection {
    private static final int NO_PENDING_MESSAGE = -1;

    private final AtomicReference<CloseReason> closeReason = new AtomicReference<>();
    private final MutableDirectBuffer pending = new ExpandableArrayBuffer();
    private final UdpSocket socket;
    private final InetSocketAddress peer;
    private int pendingBytes = NO_PENDING_MESSAGE; // written by the polling thread
    private Object attachment; // written by the handler's owner

    UdpConnection(UdpSocket socket, InetSocketAddress peer) {
        this.socket = socket;
        this.peer = peer;
    }

    InetSocketAddress peer() {
        return peer;
    }

    boolean markClosed(CloseReason reason) {
        return closeReason.compareAndSet(null, reason);
    }

    void onDatagram(DirectBuffer message, int length) {
        if (pendingBytes != NO_PENDING_MESSAGE) {
            return; // no flow control: drop datagrams while a redelivery is pending
        }
        if (!socket.deliver(this, message, length)) {
            pending.putBytes(0, message, 0, length);
            pendingBytes = length;
        }
    }

    int redeliver() {
        if (pendingBytes == NO_PENDING_MESSAGE || !socket.deliver(this, pending, pendingBytes)) {
            return 0;
        }
        pendingBytes = NO_PENDING_MESSAGE;
        return 1;
    }

    @Override
    public SendStatus send(DirectBuffer buffer, int offset, int length) {
        if (closeReason.get() != null) {
            return SendStatus.CLOSED;
        }
        return length > socket.maxMessageBytes() ? SendStatus.TOO_LONG : socket.send(peer, buffer, offset, length);
    }

    @Override
    public SendStatus flush() {
        return closeReason.get() == null ? SendStatus.ACCEPTED : SendStatus.CLOSED;
    }

    @Override
    public int poll(int limit) {
        return closeReason.get() == null ? socket.poll(limit) : 0;
    }

    @Override
    public ConnectionState state() {
        return closeReason.get() == null ? ConnectionState.OPEN : ConnectionState.CLOSED;
    }

    @Override
    public CloseReason closeReason() {
        return closeReason.get();
    }

    @Override
    public ThreadingMode threadingMode() {
        return ThreadingMode.CALLER;
    }

    @Override
    public int maxMessageBytes() {
        return socket.maxMessageBytes();
    }

    @Override
    public Address remoteAddress() {
        return HostPort.of(peer);
    }

    @Override
    public void attach(Object newAttachment) {
        attachment = newAttachment;
    }

    @Override
    public Object attachment() {
        return attachment;
    }

    @Override
    public void close() {
        socket.closeConnection(this, CloseReason.LOCAL);
    }
}
