package io.fizeau.transports.link;

import com.sun.management.ThreadMXBean;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.transports.EchoClient;
import io.fizeau.transports.EchoServer;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.PathCounts;
import io.fizeau.transports.link.namespace.NetworkNamespace;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/**
 * The child JVM of a link test, which runs in a namespace. Prints its results and the link report as {@code name=value}
 * lines.
 */
public final class LinkTestChild {
    private static final int DATAGRAM_BYTES = 64;
    /** The maximum lead over the last received datagram, which fits a default socket buffer. */
    private static final int WINDOW = 128;

    /** Long enough that only a fault reaches it, even on a busy host. */
    private static final int TIMEOUT_MS = 60_000;

    private static final long TIMEOUT_NS = TIMEOUT_MS * 1_000_000L;
    /** The idle time after which the link's counters are checked for datagrams in flight. */
    private static final long IDLE_NS = 100_000_000;
    /** The blackout duration, far longer than it takes to send a few hundred datagrams. */
    private static final Duration BLACKOUT = Duration.ofSeconds(3);

    private static final PrintStream OUT =
            new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);

    private LinkTestChild() {}

    /**
     * Runs a test. Arguments: mode, link kind, impairment, count or size, and optionally the TCP congestion control and
     * min RTO.
     */
    public static void main(final String[] args) throws Exception {
        try (Link link = args[1].equals("plain")
                        ? new LoopbackLink()
                        : Links.named(args[1]).open();
                LinkControlServer control = LinkControlServer.serve(link, LinkTestChild::fail)) {
            System.setProperty(LinkControlServer.PROPERTY, control.path().toString());
            if (args.length > 4) {
                link.configureTcp(TcpRoute.of(args[4], Duration.ofMillis(Long.parseLong(args[5])), false));
            }
            link.apply(Impairment.parse(args[2]));
            final int amount = Integer.parseInt(args[3]);
            switch (args[0]) {
                case "datagrams" -> datagrams(link, amount);
                case "round-trips" -> roundTrips(link, amount);
                case "datagram-trips" -> datagramRoundTrips(link, amount);
                case "bulk" -> bulk(link, amount);
                case "tcp-nio", "aeron-udp" -> transport(link, args[0], amount);
                case "blackout" -> blackout(link, amount);
                case "release" -> {
                    print(
                            "applied",
                            SystemCommand.run(List.of("ip", "-d", "-o", "link", "show", "lo"), "")
                                    .output()
                                    .strip());
                    link.release();
                    print(
                            "released",
                            SystemCommand.run(List.of("ip", "-d", "-o", "link", "show", "lo"), "")
                                    .output()
                                    .strip());
                }
                case "speed" -> speed(link, amount);
                case "wait" -> {
                    print("ready", "true");
                    new CountDownLatch(1).await();
                }
                default -> throw new IllegalArgumentException(args[0]);
            }
            new LinkClient(control.path()).report().forEach(LinkTestChild::print);
            print("control", control.path());
            print("inside", NetworkNamespace.isInside());
        }
    }

    private static void fail(final Throwable error) {
        throw new IllegalStateException(error);
    }

    /** Sends numbered datagrams to the server, at most a window ahead of the receiver, and prints which were lost. */
    private static void datagrams(final Link link, final int count) throws Exception {
        try (DatagramChannel server = DatagramChannel.open();
                DatagramChannel client = DatagramChannel.open()) {
            server.setOption(StandardSocketOptions.SO_RCVBUF, 4 << 20);
            server.bind(HostPort.parse(link.serverBindAddress()).resolve());
            client.connect(((HostPort) link.routeTo(address(server))).resolve());
            final BitSet received = new BitSet();
            final ByteBuffer out = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
            final ByteBuffer in = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
            server.configureBlocking(false);
            final long startNs = System.nanoTime();
            long lastNs = startNs;
            int sent = 0;
            while (sent < count || !isDrained(link, count, received.cardinality(), lastNs)) {
                if (sent < count && sent - received.length() < WINDOW) {
                    out.clear();
                    out.putInt(0, sent);
                    client.write(out);
                    sent++;
                }
                in.clear();
                while (server.receive(in) != null) {
                    received.set(in.getInt(0));
                    in.clear();
                    lastNs = System.nanoTime();
                }
            }
            print("received", received.cardinality());
            print("datagramsPerSecond", received.cardinality() * 1_000_000_000L / (lastNs - startNs));
            final StringBuilder lost = new StringBuilder();
            for (int i = received.nextClearBit(0); i < count; i = received.nextClearBit(i + 1)) {
                lost.append(lost.length() == 0 ? "" : " ").append(i);
            }
            print("lost", lost);
        }
    }

    /**
     * Returns whether all passed datagrams have arrived. Uses the link's counters, because its relay may be preempted
     * for a long time.
     */
    private static boolean isDrained(final Link link, final int sent, final int received, final long lastNs) {
        final long idleNs = System.nanoTime() - lastNs;
        if (idleNs < IDLE_NS) {
            return false;
        }
        final PathCounts counts = link.report().toServer();
        return idleNs > TIMEOUT_NS || (counts.seen() >= sent && received >= counts.passed());
    }

    private static void roundTrips(final Link link, final int count) throws Exception {
        final ExecutorService executor = Executors.newSingleThreadExecutor();
        try (ServerSocket serverSocket = new ServerSocket()) {
            serverSocket.bind(HostPort.parse(link.serverBindAddress()).resolve());
            final Future<?> echo = executor.submit(() -> echo(serverSocket, count));
            try (Socket socket = new Socket()) {
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(TIMEOUT_MS);
                socket.connect(routedAddress(link, serverSocket.getLocalPort()), TIMEOUT_MS);
                final byte[] message = new byte[32];
                final DataInputStream in = new DataInputStream(socket.getInputStream());
                final long[] samples = new long[count];
                for (int i = 0; i < count; i++) {
                    final long startNs = System.nanoTime();
                    socket.getOutputStream().write(message);
                    in.readFully(message);
                    samples[i] = System.nanoTime() - startNs;
                }
                printMedian(samples);
            }
            echo.get();
        } finally {
            executor.shutdownNow();
        }
    }

    private static Void echo(final ServerSocket serverSocket, final int count) throws IOException {
        try (Socket socket = serverSocket.accept()) {
            socket.setTcpNoDelay(true);
            final byte[] message = new byte[32];
            final DataInputStream in = new DataInputStream(socket.getInputStream());
            for (int i = 0; i < count; i++) {
                in.readFully(message);
                socket.getOutputStream().write(message);
            }
            return null;
        }
    }

    private static void datagramRoundTrips(final Link link, final int count) throws Exception {
        final ExecutorService executor = Executors.newSingleThreadExecutor();
        try (DatagramChannel server = DatagramChannel.open();
                DatagramChannel client = DatagramChannel.open()) {
            server.bind(HostPort.parse(link.serverBindAddress()).resolve());
            client.connect(((HostPort) link.routeTo(address(server))).resolve());
            final Future<?> echo = executor.submit(() -> {
                final ByteBuffer message = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
                for (int i = 0; i < count; i++) {
                    message.clear();
                    final SocketAddress from = server.receive(message);
                    message.flip();
                    server.send(message, from);
                }
                return null;
            });
            final ByteBuffer message = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
            final long[] samples = new long[count];
            for (int i = 0; i < count; i++) {
                final long startNs = System.nanoTime();
                message.clear();
                client.write(message);
                message.clear();
                client.read(message);
                samples[i] = System.nanoTime() - startNs;
            }
            printMedian(samples);
            echo.get();
        } finally {
            executor.shutdownNow();
        }
    }

    private static void transport(final Link link, final String spec, final int count) {
        try (EchoServer server = new EchoServer(spec, Address.parse(link.serverBindAddress()));
                EchoClient client = new EchoClient(spec, link.routeTo(server.address())).awaitOpen()) {
            final long[] samples = new long[count];
            for (int i = 0; i < count; i++) {
                final long startNs = System.nanoTime();
                client.roundTrip(32);
                samples[i] = System.nanoTime() - startNs;
            }
            printMedian(samples);
            print("serverErrors", server.errors());
        }
    }

    /**
     * Sends {@code count} datagrams before, during and after a blackout, and prints how many arrived. Each phase waits
     * on counters instead of time, because the relay may be preempted.
     */
    private static void blackout(final Link link, final int count) throws Exception {
        try (DatagramChannel server = DatagramChannel.open();
                DatagramChannel client = DatagramChannel.open()) {
            server.bind(HostPort.parse(link.serverBindAddress()).resolve());
            server.configureBlocking(false);
            client.connect(((HostPort) link.routeTo(address(server))).resolve());
            final int[] arrived = new int[4];
            send(client, 0, count);
            receiveUntil(server, arrived, () -> arrived[0] >= count);
            final Blackout blackout = link.blackout(BLACKOUT);
            send(client, 1, count);
            receiveUntil(server, arrived, () -> link.report().toServer().lostByBlackout() + arrived[1] >= count);
            final boolean isInBlackout = System.nanoTime() - blackout.endNs() < 0;
            receiveUntil(server, arrived, () -> System.nanoTime() - blackout.endNs() >= 0);
            // The nft rules are removed a few milliseconds after the reported end.
            receiveUntil(server, arrived, () -> {
                send(client, 2, 1);
                return arrived[2] > 0;
            });
            send(client, 3, count);
            receiveUntil(server, arrived, () -> arrived[3] >= count);
            print("before", arrived[0]);
            print("within", arrived[1]);
            print("after", arrived[3]);
            print("inTime", isInBlackout);
        }
    }

    private static void send(final DatagramChannel client, final int phase, final int count) throws IOException {
        final ByteBuffer message = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
        for (int i = 0; i < count; i++) {
            client.write(message.clear().putInt(0, phase));
        }
    }

    /** Counts arriving datagrams until the condition holds or the timeout expires. */
    private static void receiveUntil(final DatagramChannel server, final int[] arrived, final Condition condition)
            throws IOException {
        final ByteBuffer message = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
        final long startNs = System.nanoTime();
        while (!condition.holds() && System.nanoTime() - startNs < TIMEOUT_NS) {
            while (server.receive(message.clear()) != null) {
                arrived[message.getInt(0)]++;
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** A condition that may perform I/O. */
    @FunctionalInterface
    private interface Condition {
        boolean holds() throws IOException;
    }

    private static void speed(final Link link, final int milliseconds) {
        LinkSpeed.measure(link, Duration.ofMillis(milliseconds));
        final long before = allocatedByRelay();
        final LinkSpeed speed = LinkSpeed.measure(link, Duration.ofMillis(milliseconds));
        print("allocatedBytes", allocatedByRelay() - before);
        print("packetsPerSecond", speed.packetsPerSecond());
        print("roundTripNs", speed.roundTripNs());
        print("addedRoundTripNs", speed.addedRoundTripNs());
    }

    /** Returns the bytes allocated by the relay thread. Another thread allocates the paths of each schedule. */
    private static long allocatedByRelay() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("fizeau-tun")
                        || thread.getName().equals("fizeau-udp-proxy"))
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.getId()))
                .sum();
    }

    private static void bulk(final Link link, final int mebibytes) throws Exception {
        final byte[] payload = new byte[mebibytes << 20];
        new Random(42).nextBytes(payload);
        final long before = counter("RetransSegs");
        final ExecutorService executor = Executors.newSingleThreadExecutor();
        try (ServerSocket serverSocket = new ServerSocket()) {
            serverSocket.bind(HostPort.parse(link.serverBindAddress()).resolve());
            final Future<byte[]> received = executor.submit(() -> {
                try (Socket socket = serverSocket.accept()) {
                    socket.setSoTimeout(TIMEOUT_MS);
                    final byte[] bytes = readAll(socket.getInputStream(), payload.length);
                    new DataOutputStream(socket.getOutputStream()).writeInt(1);
                    return bytes;
                }
            });
            final long startNs = System.nanoTime();
            try (Socket socket = new Socket()) {
                socket.setSoTimeout(TIMEOUT_MS);
                socket.connect(routedAddress(link, serverSocket.getLocalPort()), TIMEOUT_MS);
                socket.getOutputStream().write(payload);
                new DataInputStream(socket.getInputStream()).readInt();
            }
            final long elapsedNs = System.nanoTime() - startNs;
            awaitTcpIdle();
            print("intact", Arrays.equals(payload, received.get()));
            print("retransmitted", counter("RetransSegs") - before);
            print("checksumErrors", counter("InCsumErrors"));
            print("kilobitsPerSecond", payload.length * 8_000_000L / elapsedNs);
        } finally {
            executor.shutdownNow();
        }
    }

    /** Waits until no segments arrive, because TCP teardown continues after the sockets close. */
    private static void awaitTcpIdle() throws IOException {
        long before = -1;
        for (long now = counter("InSegs"); now != before; now = counter("InSegs")) {
            before = now;
            // Usually longer than a tail loss retransmission takes.
            LockSupport.parkNanos(300_000_000);
        }
    }

    private static byte[] readAll(final InputStream in, final int length) throws IOException {
        try {
            return in.readNBytes(length);
        } catch (final SocketTimeoutException e) {
            return new byte[0];
        }
    }

    private static long counter(final String name) throws IOException {
        final String[] lines = Files.readAllLines(Path.of("/proc/self/net/snmp")).stream()
                .filter(line -> line.startsWith("Tcp:"))
                .toArray(String[]::new);
        return Long.parseLong(
                lines[1].split(" ", -1)[Arrays.asList(lines[0].split(" ", -1)).indexOf(name)]);
    }

    private static InetSocketAddress routedAddress(final Link link, final int port) {
        return ((HostPort) link.routeTo(
                        new HostPort(HostPort.parse(link.serverBindAddress()).host(), port)))
                .resolve();
    }

    private static Address address(final DatagramChannel channel) throws IOException {
        return HostPort.of((InetSocketAddress) channel.getLocalAddress());
    }

    private static void printMedian(final long[] samples) {
        final long[] sorted = Arrays.copyOfRange(samples, samples.length / 5, samples.length);
        Arrays.sort(sorted);
        print("leastNs", sorted[0]);
        print("medianNs", sorted[sorted.length / 2]);
        print("p99Ns", sorted[(int) (sorted.length * 0.99)]);
    }

    private static void print(final String name, final Object value) {
        OUT.println(name + '=' + value);
    }
}
