package io.fizeau.bench.coordinator.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ConnectProbeIT {
    private static final int ROUND_TRIPS = 3_001;
    private static final int MAX_PAIRS = 3;
    /** The reference has no wake-up and no cache transfer, so it is faster than TCP between two processes. */
    private static final double MAX_RATIO = 2.5;

    @Test
    void shouldBeCloseToAnEstablishedTcpConnection() throws IOException {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        double ratio = Double.POSITIVE_INFINITY;
        for (int pair = 0; pair < MAX_PAIRS && ratio > MAX_RATIO; pair++) {
            ratio = ConnectProbe.medianRoundTripNs(loopback.getHostAddress()) / medianTcpRttNs(loopback);
        }
        assertThat(ratio).isPositive().isLessThanOrEqualTo(MAX_RATIO);
    }

    /** Drives client and server on the calling thread, so that the scheduler does not affect the result. */
    private static double medianTcpRttNs(final InetAddress address) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, address);
                Socket client = new Socket(address, listener.getLocalPort());
                Socket server = listener.accept()) {
            final long[] rttsNs = new long[ROUND_TRIPS];
            for (int i = 0; i < ROUND_TRIPS; i++) {
                final long startNs = System.nanoTime();
                client.getOutputStream().write(1);
                server.getOutputStream().write(server.getInputStream().read());
                final int response = client.getInputStream().read();
                rttsNs[i] = System.nanoTime() - startNs;
                assertThat(response).isOne();
            }
            Arrays.sort(rttsNs);
            return (double) rttsNs[ROUND_TRIPS / 2];
        }
    }
}
