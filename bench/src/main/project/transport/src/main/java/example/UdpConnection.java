package example;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.connection.BaseConnection;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.SendStatus;
import java.net.InetSocketAddress;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/** A UDP connection: the peer's address, and at most one message that awaits redelivery. */
final class UdpConnection extends BaseConnection {
    private static final int NO_PENDING_MESSAGE = -1;

    private final MutableDirectBuffer pending = new ExpandableArrayBuffer();
    private final UdpSocket socket;
    private final InetSocketAddress peer;
    private int pendingBytes = NO_PENDING_MESSAGE; // written by the polling thread

    UdpConnection(
            UdpSocket socket,
            InetSocketAddress peer,
            ConnectionHandler handler,
            ErrorHandler errors,
            boolean isAccepted) {
        super(HostPort.of(peer), ThreadingMode.CALLER, socket.maxMessageBytes(), handler, errors, isAccepted);
        this.socket = socket;
        this.peer = peer;
    }

    void open() {
        lifecycle.open();
    }

    void onDatagram(DirectBuffer message, int length) {
        if (pendingBytes != NO_PENDING_MESSAGE) {
            return; // no flow control: drop datagrams while a redelivery is pending
        }
        if (!lifecycle.deliver(message, 0, length)) {
            pending.putBytes(0, message, 0, length);
            pendingBytes = length;
        }
    }

    int redeliver() {
        if (pendingBytes == NO_PENDING_MESSAGE || !lifecycle.deliver(pending, 0, pendingBytes)) {
            return 0;
        }
        pendingBytes = NO_PENDING_MESSAGE;
        return 1;
    }

    @Override
    public SendStatus send(DirectBuffer buffer, int offset, int length) {
        if (!lifecycle.isOpen()) {
            return lifecycle.notOpenStatus();
        }
        return length > maxMessageBytes() ? SendStatus.TOO_LONG : socket.send(peer, buffer, offset, length);
    }

    @Override
    public SendStatus flush() {
        return lifecycle.isOpen() ? SendStatus.ACCEPTED : lifecycle.notOpenStatus();
    }

    @Override
    public int poll(int limit) {
        return lifecycle.isOpen() ? socket.poll(limit) : 0;
    }

    @Override
    protected void release() {
        socket.remove(peer);
    }
}
