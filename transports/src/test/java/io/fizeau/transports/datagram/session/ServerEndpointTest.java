package io.fizeau.transports.datagram.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.transports.udp.UdpTransport.UnreliableProtocolFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ServerEndpointTest {
    private static final InetSocketAddress SERVER_ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    private static final InetSocketAddress CLIENT_ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 2);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    /** Records events, and optionally closes its session immediately. */
    private static final class RecordingHandler implements AcceptedSessionHandler {
        private final boolean closesImmediately;
        private @Nullable DatagramSession session;
        private int openCount;
        private @Nullable CloseReason closeReason;

        RecordingHandler(final boolean closesImmediately) {
            this.closesImmediately = closesImmediately;
        }

        @Override
        public void onSession(final DatagramSession newSession) {
            session = newSession;
            if (closesImmediately) {
                newSession.close();
            }
        }

        @Override
        public void onOpen() {
            openCount++;
        }

        @Override
        public boolean onMessage(final DirectBuffer buffer, final int offset, final int length) {
            return true;
        }

        @Override
        public void onClosed(final CloseReason reason) {
            closeReason = reason;
        }
    }

    private static DatagramOutput into(final Deque<DatagramBuffer> datagrams) {
        return (to, memory, offset, length) -> {
            final DatagramBuffer copy = DatagramBuffer.onHeap(length);
            copy.view().putBytes(0, memory.view(), offset, length);
            datagrams.add(copy);
            return true;
        };
    }

    private static RecordingHandler connect(final RecordingHandler serverHandler) {
        final SessionSettings settings = new SessionSettings(
                UnreliableProtocolFactory.withDefaults(), 100, 500, 2, false, false, SECOND_NS, SECOND_NS);
        final Deque<DatagramBuffer> toServer = new ArrayDeque<>();
        final Deque<DatagramBuffer> toClient = new ArrayDeque<>();
        final ServerEndpoint endpoint = new ServerEndpoint(
                settings, new byte[32], 1, 1, into(toClient), remote -> serverHandler, SessionResources.create());
        final RecordingHandler clientHandler = new RecordingHandler(false);
        final DatagramSession client = DatagramSession.connect(
                settings,
                SERVER_ADDRESS,
                new long[] {1, 2},
                into(toServer),
                clientHandler,
                SessionResources.create(),
                0);
        for (long nowNs = 0; nowNs < SECOND_NS / 2; nowNs += SECOND_NS / 100) {
            client.onTimer(nowNs);
            for (DatagramBuffer datagram = toServer.poll(); datagram != null; datagram = toServer.poll()) {
                endpoint.onDatagram(CLIENT_ADDRESS, datagram, 0, datagram.view().capacity(), true, nowNs);
            }
            for (DatagramBuffer datagram = toClient.poll(); datagram != null; datagram = toClient.poll()) {
                client.onDatagram(datagram, 0, datagram.view().capacity(), nowNs);
            }
        }
        return clientHandler;
    }

    @Test
    void shouldAcceptPeerWithValidatedAddress() {
        final RecordingHandler serverHandler = new RecordingHandler(false);
        final RecordingHandler clientHandler = connect(serverHandler);

        assertThat(serverHandler.openCount).isEqualTo(1);
        assertThat(clientHandler.openCount).isEqualTo(1);
    }

    @Test
    void shouldNotOpenSessionThatHandlerClosedImmediately() {
        final RecordingHandler serverHandler = new RecordingHandler(true);
        final RecordingHandler clientHandler = connect(serverHandler);

        assertThat(serverHandler.openCount).isZero();
        assertThat(serverHandler.session).isNotNull();
        assertThat(serverHandler.session.state()).isEqualTo(ConnectionState.CLOSED);
        assertThat(clientHandler.openCount).isZero();
        assertThat(clientHandler.closeReason).isEqualTo(CloseReason.UNREACHABLE);
    }
}
