package io.fizeau.transports.datagram.node;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.GroupHandler;
import io.fizeau.core.transport.GroupReceiver;
import io.fizeau.core.transport.GroupSender;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.multicast.MulticastOptions;
import io.fizeau.transports.socket.SocketErrors;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * The multicast streams of a node. A message is one datagram without a header, and a group's ID is its port. There is no
 * handshake and no feedback. Confined to the polling thread, except for {@link #close()}.
 */
final class MulticastGroups {
    private final MulticastOptions multicast;
    private final DatagramOptions options;
    private final int maxMessageBytes;
    private final List<DatagramChannel> channels = new CopyOnWriteArrayList<>();

    MulticastGroups(final MulticastOptions multicast, final DatagramOptions options) {
        this.multicast = multicast;
        this.options = options;
        this.maxMessageBytes = options.session().maxMessageBytes();
    }

    GroupSender open(final HostPort listener) {
        final InetAddress localAddress = multicast.localAddress(listener);
        final InetSocketAddress group = groupAddress(multicast.newPort());
        try {
            final DatagramChannel channel = openChannel();
            channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, NetworkInterface.getByInetAddress(localAddress));
            channel.bind(new InetSocketAddress(localAddress, 0)).connect(group);
            return new MulticastSender(
                    group.getPort(), channel, DatagramBuffer.direct(maxMessageBytes), maxMessageBytes);
        } catch (final IOException e) {
            throw SocketErrors.operationFailed("send to the group " + HostPort.of(group), e);
        }
    }

    GroupReceiver join(final HostPort listener, final long groupId, final GroupHandler handler) {
        final InetAddress localAddress = multicast.localAddress(listener);
        final InetSocketAddress group = groupAddress((int) groupId);
        try {
            final DatagramChannel channel = openChannel();
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(group);
            channel.join(group.getAddress(), NetworkInterface.getByInetAddress(localAddress));
            return new MulticastReceiver(channel, DatagramBuffer.direct(maxMessageBytes), handler);
        } catch (final IOException e) {
            throw SocketErrors.operationFailed("join the group " + HostPort.of(group), e);
        }
    }

    void close() {
        CloseHelper.closeAll(channels);
    }

    private InetSocketAddress groupAddress(final int port) {
        return new HostPort(multicast.group().host(), port).resolve();
    }

    private DatagramChannel openChannel() throws IOException {
        channels.removeIf(channel -> !channel.isOpen());
        final DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET);
        channels.add(channel);
        options.applyTo(channel);
        return channel;
    }

    private record MulticastSender(long id, DatagramChannel channel, DatagramBuffer datagram, int maxBytes)
            implements GroupSender {
        @Override
        public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
            if (length > maxBytes) {
                return SendStatus.TOO_LONG;
            }
            datagram.view().putBytes(0, buffer, offset, length);
            try {
                return channel.write(NodeSocket.byteBufferOf(datagram, 0, length)) == length
                        ? SendStatus.ACCEPTED
                        : SendStatus.BACK_PRESSURED;
            } catch (final ClosedChannelException e) {
                return SendStatus.CLOSED;
            } catch (final IOException e) {
                throw SocketErrors.operationFailed("send to a multicast group", e);
            }
        }

        @Override
        public void close() {
            CloseHelper.close(channel);
        }
    }

    private static final class MulticastReceiver implements GroupReceiver {
        private final DatagramChannel channel;
        private final DatagramBuffer datagram;
        private final GroupHandler handler;
        private boolean isRefused; // whether the handler has yet to consume the datagram

        MulticastReceiver(final DatagramChannel channel, final DatagramBuffer datagram, final GroupHandler handler) {
            this.channel = channel;
            this.datagram = datagram;
            this.handler = handler;
        }

        @Override
        public boolean isJoined() {
            return channel.isOpen();
        }

        @Override
        public int poll(final int limit) {
            int count = 0;
            while (count < limit && channel.isOpen() && (isRefused || receive())) {
                isRefused = handler.onMessage(
                                datagram.view(), 0, datagram.byteBuffer().position())
                        == Delivery.RETRY;
                if (isRefused) {
                    break;
                }
                count++;
            }
            return count;
        }

        private boolean receive() {
            try {
                return channel.receive(datagram.byteBuffer().clear()) != null;
            } catch (final IOException e) {
                throw SocketErrors.operationFailed("receive from a multicast group", e);
            }
        }

        @Override
        public void close() {
            CloseHelper.close(channel);
        }
    }
}
