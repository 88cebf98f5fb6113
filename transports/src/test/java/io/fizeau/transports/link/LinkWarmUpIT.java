package io.fizeau.transports.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class LinkWarmUpIT {
    /** More than the warm-up keeps in flight. */
    private static final int LOST_DATAGRAMS = 9;

    @Test
    void shouldKeepSendingWhenAllDatagramsInFlightAreLost() throws Exception {
        final FutureTask<Integer> echo;
        final int responses;
        try (DatagramChannel peer = bind();
                DatagramChannel idleServer = bind();
                DatagramChannel client = bind()) {
            idleServer.configureBlocking(false);
            client.connect(peer.getLocalAddress()).configureBlocking(false);
            echo = new FutureTask<>(() -> echoAfterLoss(peer));
            new Thread(echo, "lossy-echo").start();

            responses = LinkWarmUp.runRoundTrips(idleServer, client);
        }

        assertThat(responses).isPositive();
        assertThat(echo.get()).as("requests that reached the peer").isEqualTo(LOST_DATAGRAMS + responses);
    }

    private static DatagramChannel bind() throws IOException {
        return DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    /** Drops the first requests and echoes the others until the channel closes. Returns the number of requests. */
    private static int echoAfterLoss(final DatagramChannel channel) throws IOException {
        final ByteBuffer message = ByteBuffer.allocate(1024);
        int requests = 0;
        try {
            while (true) {
                final SocketAddress from = Objects.requireNonNull(channel.receive(message.clear()));
                requests++;
                if (requests > LOST_DATAGRAMS) {
                    channel.send(message.flip(), from);
                }
            }
        } catch (final ClosedChannelException e) {
            return requests;
        }
    }
}
