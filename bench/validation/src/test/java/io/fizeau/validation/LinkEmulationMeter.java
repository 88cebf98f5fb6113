package io.fizeau.validation;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.namespace.ProcNet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/**
 * A program that runs one measurement on a link, in the network namespace in which it was started. It prints one
 * name and value per line. On failure it prints one line to standard error and exits with status 1.
 */
public final class LinkEmulationMeter {
    /** The measurement that counts the drops among 20,000 datagrams at 1% loss and seed 42. */
    static final String DROPS = "drops";

    /** The measurement for the increase of the median round-trip time with a 10 ms delay in each direction. */
    static final String DELAY = "delay";

    /** The measurement for the cost of one lost segment in a ping-pong, with a minimum RTO of 200 ms. */
    static final String RTO = "rto";

    /** The measurement for TCP and UDP goodput at a rate limit of 50 Mbit/s. */
    static final String RATE = "rate";

    /** The measurement for Reno's goodput at several loss rates and an RTT of 20 ms. */
    static final String RENO = "reno";

    /** The name prefix of Reno's goodput values, followed by the loss in percent. */
    static final String LOSS_PREFIX = "loss.";

    private static final int DATAGRAMS = 20_000;
    private static final int DATAGRAMS_PER_SECOND = 20_000;
    private static final int SMALL_PAYLOAD_BYTES = 64;
    private static final int MAX_PAYLOAD_BYTES = 1472;
    private static final double RATE_MBIT = 50;
    private static final int BITS_PER_BYTE = 8;
    private static final double MEGA = 1e6;
    private static final int ROUND_TRIPS = 40;
    private static final double NS_PER_MS = 1e6;
    private static final int RENO_FLOWS = 6;
    /** Lower loss rates need more time to produce enough losses. */
    private static final List<RenoPoint> RENO_POINTS = List.of(
            new RenoPoint(0.05, 25),
            new RenoPoint(0.1, 15),
            new RenoPoint(0.2, 12),
            new RenoPoint(0.5, 8),
            new RenoPoint(1, 8));

    private final Link link;

    private LinkEmulationMeter(final Link link) {
        this.link = link;
    }

    private record RenoPoint(double lossPercent, int seconds) {}

    /**
     * Runs a measurement.
     *
     * @param args the link name and the measurement name.
     */
    public static void main(final String[] args) {
        try (Link link = Links.named(args[0]).open()) {
            new LinkEmulationMeter(link).run(args[1]);
        } catch (final TransportException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    private void run(final String measurementName) {
        switch (measurementName) {
            case DROPS -> measureDrops();
            case DELAY -> measureDelay();
            case RTO -> measureRto();
            case RATE -> measureRate();
            case RENO -> measureReno();
            default -> throw TransportException.badRequest("unknown measurement: " + measurementName);
        }
    }

    private void measureDrops() {
        link.apply(Impairment.parse("up.loss=1%:seed=42"));
        final DatagramStream stream = DatagramStream.send(
                bindAddress(), this::connectAddress, DATAGRAMS, SMALL_PAYLOAD_BYTES, DATAGRAMS_PER_SECOND);
        print("missing", DATAGRAMS - stream.receivedSequences.cardinality());
        print("first", stream.receivedSequences.nextClearBit(0));
    }

    private void measureDelay() {
        link.apply(Impairment.NONE);
        final double baselineNs = median(TcpTraffic.roundTripsNs(bindAddress(), this::connectAddress, ROUND_TRIPS));
        link.apply(Impairment.parse("delay=10ms"));
        final double delayedNs = median(TcpTraffic.roundTripsNs(bindAddress(), this::connectAddress, ROUND_TRIPS));
        print("added.ms", (delayedNs - baselineNs) / NS_PER_MS);
    }

    private void measureRto() {
        // Disables delayed ACKs, so that no piggybacked ACK is lost with the segment. Otherwise the server would
        // retransmit its last response too.
        link.configureTcp(TcpRoute.of("cubic", Duration.ofMillis(200), true));
        // Client to server: two handshake packets, then alternating data segments and ACKs.
        link.apply(Impairment.parse("up.drops=20"));
        final long initialRetransmissions = retransmittedSegments();
        final long[] timesNs = TcpTraffic.roundTripsNs(bindAddress(), this::connectAddress, ROUND_TRIPS);
        print("slow", (double) Arrays.stream(timesNs)
                .filter(ns -> ns > TimeUnit.MILLISECONDS.toNanos(100))
                .count());
        print("slowest.ms", Arrays.stream(timesNs).max().orElse(0) / NS_PER_MS);
        print("retransmitted", (double) (retransmittedSegments() - initialRetransmissions));
    }

    private void measureRate() {
        link.configureTcp(route("cubic"));
        link.apply(Impairment.parse("rate=50mbit:queue=256k"));
        print("tcp.mbit", TcpTraffic.goodputMbit(bindAddress(), this::connectAddress, secondsToNs(2), secondsToNs(4)));
        final int offeredPerSecond = (int) (1.1 * RATE_MBIT * MEGA / BITS_PER_BYTE / MAX_PAYLOAD_BYTES);
        print(
                "udp.mbit",
                DatagramStream.send(
                                bindAddress(),
                                this::connectAddress,
                                4 * offeredPerSecond,
                                MAX_PAYLOAD_BYTES,
                                offeredPerSecond)
                        .goodputMbit());
    }

    private void measureReno() {
        link.configureTcp(route("reno"));
        for (final RenoPoint point : RENO_POINTS) {
            link.apply(Impairment.parse("delay=10ms:up.loss=" + point.lossPercent() + "%:seed=7"));
            print(
                    LOSS_PREFIX + point.lossPercent(),
                    TcpTraffic.meanGoodputMbit(
                            bindAddress(),
                            this::connectAddress,
                            secondsToNs(3),
                            secondsToNs(point.seconds()),
                            RENO_FLOWS));
        }
    }

    private static void print(final String name, final double value) {
        System.out.println(String.format(Locale.ROOT, "%s %.6f", name, value));
        System.out.flush();
    }

    private InetSocketAddress bindAddress() {
        return HostPort.parse(link.serverBindAddress()).resolve();
    }

    private InetSocketAddress connectAddress(final InetSocketAddress boundAddress) {
        return ((HostPort)
                        link.routeTo(new HostPort(boundAddress.getAddress().getHostAddress(), boundAddress.getPort())))
                .resolve();
    }

    private static TcpRoute route(final String congestion) {
        return TcpRoute.of(congestion, Duration.ofMillis(200), false);
    }

    private static long secondsToNs(final int count) {
        return TimeUnit.SECONDS.toNanos(count);
    }

    private static double median(final long[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    /** Returns the TCP retransmission counter of this network namespace, which has no other traffic. */
    private static long retransmittedSegments() {
        return ProcNet.snmpCounter("Tcp", "RetransSegs");
    }

    /** A one-way stream of datagrams with sequence numbers, which identify the lost ones. */
    private static final class DatagramStream {
        private static final int BUFFER_BYTES = 4 << 20;
        private static final long DRAIN_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(500);
        private static final long PARK_NS = 50_000;
        private static final double NS_PER_SECOND = 1e9;

        private final DatagramChannel receiver;
        private final DatagramChannel sender;
        private final int count;
        private final int payloadBytes;
        private final BitSet receivedSequences;
        private final ByteBuffer receiveBuffer;
        private long bytesAfterFirst;
        private long firstReceivedNs;
        private long lastActivityNs;
        private long lastReceivedNs;

        private DatagramStream(
                final DatagramChannel receiver, final DatagramChannel sender, final int count, final int payloadBytes) {
            this.receiver = receiver;
            this.sender = sender;
            this.count = count;
            this.payloadBytes = payloadBytes;
            this.receivedSequences = new BitSet(count);
            this.receiveBuffer = ByteBuffer.allocateDirect(payloadBytes);
        }

        /**
         * Sends datagrams and receives them on the calling thread, draining the receiver after each send. Returns half
         * a second after the last arrival.
         *
         * @param bindAddress the address to receive on.
         * @param connectAddress maps the bound address to the address to send to.
         * @param count the number of datagrams, numbered from 0.
         * @param payloadBytes the length of each, at least 4.
         * @return the finished stream, with its receive statistics.
         */
        static DatagramStream send(
                final InetSocketAddress bindAddress,
                final UnaryOperator<InetSocketAddress> connectAddress,
                final int count,
                final int payloadBytes,
                final double ratePerSecond) {
            try (DatagramChannel receiver = DatagramChannel.open();
                    DatagramChannel sender = DatagramChannel.open()) {
                receiver.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
                receiver.bind(bindAddress);
                receiver.configureBlocking(false);
                sender.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
                sender.connect(connectAddress.apply((InetSocketAddress) receiver.getLocalAddress()));
                final DatagramStream datagrams = new DatagramStream(receiver, sender, count, payloadBytes);
                datagrams.run(ratePerSecond);
                return datagrams;
            } catch (final IOException e) {
                throw TransportException.badRequest("datagrams to " + bindAddress + " failed: " + e.getMessage(), e);
            }
        }

        private void run(final double ratePerSecond) throws IOException {
            final ByteBuffer sendBuffer = ByteBuffer.allocateDirect(payloadBytes);
            final long startNs = System.nanoTime();
            for (int sequence = 0; sequence < count; sequence++) {
                final long intendedNs = startNs + (long) (sequence * NS_PER_SECOND / ratePerSecond);
                while (System.nanoTime() - intendedNs < 0) {
                    drainOrPark();
                }
                sendBuffer.clear().putInt(0, sequence);
                sender.write(sendBuffer);
                drain();
            }
            lastActivityNs = Math.max(lastActivityNs, System.nanoTime());
            final long sendEndNs = lastActivityNs;
            while (System.nanoTime() - Math.max(lastActivityNs, sendEndNs) < DRAIN_TIMEOUT_NS) {
                drainOrPark();
            }
        }

        /** Returns the goodput in Mbit/s between the first and the last arrival. */
        double goodputMbit() {
            final double seconds = (lastReceivedNs - firstReceivedNs) / NS_PER_SECOND;
            return seconds > 0 ? bytesAfterFirst * BITS_PER_BYTE / seconds / MEGA : Double.NaN;
        }

        private void drainOrPark() throws IOException {
            if (!drain()) {
                LockSupport.parkNanos(PARK_NS);
            }
        }

        private boolean drain() throws IOException {
            boolean hasReceived = false;
            receiveBuffer.clear();
            while (receiver.receive(receiveBuffer) != null) {
                hasReceived = true;
                lastReceivedNs = System.nanoTime();
                lastActivityNs = lastReceivedNs;
                if (firstReceivedNs == 0) {
                    firstReceivedNs = lastReceivedNs;
                } else {
                    bytesAfterFirst += receiveBuffer.position();
                }
                final int sequence = receiveBuffer.getInt(0);
                receivedSequences.set(sequence);
                receiveBuffer.clear();
            }
            return hasReceived;
        }
    }
}
