package io.fizeau.validation.peer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;

/** One TCP stream of {@code iperf3} on loopback, whose writes count as messages. It blocks, so its CPU time is not compared. */
public final class Iperf3Stream extends Peer {
    private int port;
    private int messageBytes;
    private PeerProcess server;

    @Override
    public Duration sampleTime() {
        return Duration.ofSeconds(1);
    }

    @Override
    void start(PeerLoad load, int bytes) throws IOException {
        messageBytes = bytes;
        try (ServerSocket unused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = unused.getLocalPort();
        }
        server = launch("iperf3 -s --forceflush -B 127.0.0.1 -p " + port);
    }

    @Override
    PeerSample sample() throws IOException {
        server.await("Server listening");
        PeerProcess client = new PeerProcess(List.of("iperf3 -c 127.0.0.1 -N -t 1 -f m -p %d -l %d -A %d,%d"
                .formatted(
                        port,
                        messageBytes,
                        CPUS.client().orElseThrow(),
                        CPUS.server().orElseThrow())
                .split(" ", -1)));
        return new PeerSample(client.await("(\\S+) Mbits/sec .*receiver")[0] * 1e6 / Byte.SIZE / messageBytes);
    }

    @Override
    public String toString() {
        return "iperf3";
    }
}
