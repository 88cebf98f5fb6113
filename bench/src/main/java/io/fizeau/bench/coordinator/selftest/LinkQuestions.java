package io.fizeau.bench.coordinator.selftest;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.namespace.NetworkFiles;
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
 * Asks a link, within the network namespace in which it was started, something of which the answer is known. Prints lines of a name, a
 * blank and a number; exit status 1 with one line on standard error if it could not ask.
 */
public final class LinkQuestions {
    /** How many of 20 000 datagrams are missing at 1 % and seed 42. */
    public static final String DROPS = "drops";

    /** By how much the median round trip grows with 10 ms each way. */
    public static final String DELAY = "delay";

    /** What one lost segment of a ping-pong costs at a floor of 200 ms. */
    public static final String RTO = "rto";

    /** What TCP and UDP see of 50 Mbit/s. */
    public static final String RATE = "rate";

    /** Goodput of reno at several losses and 20 ms. */
    public static final String RENO = "reno";

    /** Before the loss in percent, in the names of reno's goodput. */
    public static final String LOSS = "loss.";

    private static final int DATAGRAMS = 20_000;
    private static final int PER_SECOND = 20_000;
    private static final int SMALL_BYTES = 64;
    private static final int FULL_BYTES = 1472;
    private static final double RATE_MBIT = 50;
    private static final int BITS = 8;
    private static final double MEGA = 1e6;
    private static final int ROUND_TRIPS = 40;
    private static final double MS = 1e6;
    private static final int RENO_FLOWS = 6;
    /** The more seldom a loss, the longer it takes until enough were seen. */
    private static final List<RenoPoint> RENO_POINTS = List.of(
            new RenoPoint(0.05, 25),
            new RenoPoint(0.1, 15),
            new RenoPoint(0.2, 12),
            new RenoPoint(0.5, 8),
            new RenoPoint(1, 8));

    private final Link link;

    private LinkQuestions(final Link link) {
        this.link = link;
    }

    private record RenoPoint(double lossPercent, int seconds) {}

    /**
     * Asks.
     *
     * @param args the link's name and the question.
     */
    public static void main(final String[] args) {
        try (Link link = Links.named(args[0]).open()) {
            new LinkQuestions(link).ask(args[1]);
        } catch (final TransportException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    private void ask(final String question) {
        switch (question) {
            case DROPS -> drops();
            case DELAY -> delay();
            case RTO -> lostSegment();
            case RATE -> rate();
            case RENO -> reno();
            default -> throw TransportException.badRequest("unknown question: " + question);
        }
    }

    private void drops() {
        link.apply(Impairment.parse("up.loss=1%:seed=42"));
        final Datagrams sent = Datagrams.send(bind(), this::reach, DATAGRAMS, SMALL_BYTES, PER_SECOND);
        print("missing", DATAGRAMS - sent.received.cardinality());
        print("first", sent.received.nextClearBit(0));
        print("duplicates", sent.duplicates);
    }

    private void delay() {
        link.apply(Impairment.NONE);
        final double without = median(ByteStream.roundTripsNs(bind(), this::reach, ROUND_TRIPS));
        link.apply(Impairment.parse("delay=10ms"));
        final double with = median(ByteStream.roundTripsNs(bind(), this::reach, ROUND_TRIPS));
        print("added.ms", (with - without) / MS);
    }

    private void lostSegment() {
        // Each segment is acknowledged at once, so that no acknowledgement is lost with the segment: else the server
        // would
        // send its last answer again, too.
        link.tcp(TcpRoute.of("cubic", Duration.ofMillis(200), true));
        // The way to the server: the two packets of the handshake, then in turn a segment and an acknowledgement.
        link.apply(Impairment.parse("up.drops=20"));
        final long before = retransmitted();
        final long[] timesNs = ByteStream.roundTripsNs(bind(), this::reach, ROUND_TRIPS);
        print("slow", (double) Arrays.stream(timesNs)
                .filter(ns -> ns > TimeUnit.MILLISECONDS.toNanos(100))
                .count());
        print("slowest.ms", Arrays.stream(timesNs).max().orElse(0) / MS);
        print("retransmitted", (double) (retransmitted() - before));
    }

    private void rate() {
        link.tcp(route("cubic"));
        link.apply(Impairment.parse("rate=50mbit:queue=256k"));
        print("tcp.mbit", ByteStream.goodputMbit(bind(), this::reach, seconds(2), seconds(4)));
        final int offered = (int) (1.1 * RATE_MBIT * MEGA / BITS / FULL_BYTES);
        print(
                "udp.mbit",
                Datagrams.send(bind(), this::reach, 4 * offered, FULL_BYTES, offered)
                        .payloadMbit());
    }

    private void reno() {
        link.tcp(route("reno"));
        for (final RenoPoint point : RENO_POINTS) {
            link.apply(Impairment.parse("delay=10ms:up.loss=" + point.lossPercent() + "%:seed=7"));
            print(
                    LOSS + point.lossPercent(),
                    ByteStream.meanGoodputMbit(bind(), this::reach, seconds(3), seconds(point.seconds()), RENO_FLOWS));
        }
    }

    private static void print(final String name, final double value) {
        System.out.println(String.format(Locale.ROOT, "%s %.6f", name, value));
        System.out.flush();
    }

    private InetSocketAddress bind() {
        return HostPort.parse(link.serverBind()).resolve();
    }

    private InetSocketAddress reach(final InetSocketAddress listening) {
        return ((HostPort) link.reach(new HostPort(listening.getAddress().getHostAddress(), listening.getPort())))
                .resolve();
    }

    private static TcpRoute route(final String congestion) {
        return TcpRoute.of(congestion, Duration.ofMillis(200), false);
    }

    private static long seconds(final int count) {
        return TimeUnit.SECONDS.toNanos(count);
    }

    private static double median(final long[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    /** Of this network namespace, in which nobody else sends. */
    private static long retransmitted() {
        return NetworkFiles.snmp("Tcp", "RetransSegs");
    }

    /** Numbered datagrams one way, so that each one that is missing is known by its number. */
    private static final class Datagrams {
        private static final int BUFFER_BYTES = 4 << 20;
        private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(500);
        private static final long PAUSE_NS = 50_000;
        private static final double NS_PER_SECOND = 1e9;

        private final DatagramChannel receiver;
        private final DatagramChannel sender;
        private final int count;
        private final int payloadBytes;
        private final BitSet received;
        private final ByteBuffer in;
        private int duplicates;
        private long bytesAfterFirst;
        private long firstNs;
        private long lastNs;
        private long lastReceivedNs;

        private Datagrams(
                final DatagramChannel receiver, final DatagramChannel sender, final int count, final int payloadBytes) {
            this.receiver = receiver;
            this.sender = sender;
            this.count = count;
            this.payloadBytes = payloadBytes;
            this.received = new BitSet(count);
            this.in = ByteBuffer.allocateDirect(payloadBytes);
        }

        /**
         * Sends datagrams, and takes them in a thread of the caller's: one is sent, then all that have come are taken. Returns half a
         * second after the last one that came.
         *
         * @param bind where to receive.
         * @param reach from the address bound to the one to send to.
         * @param count how many to send, numbered from 0.
         * @param payloadBytes the length of each, 4 or more.
         * @param perSecond how many to send in a second.
         * @return all of it, with what has come.
         */
        static Datagrams send(
                final InetSocketAddress bind,
                final UnaryOperator<InetSocketAddress> reach,
                final int count,
                final int payloadBytes,
                final double perSecond) {
            try (DatagramChannel receiver = DatagramChannel.open();
                    DatagramChannel sender = DatagramChannel.open()) {
                receiver.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
                receiver.bind(bind);
                receiver.configureBlocking(false);
                sender.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
                sender.connect(reach.apply((InetSocketAddress) receiver.getLocalAddress()));
                final Datagrams datagrams = new Datagrams(receiver, sender, count, payloadBytes);
                datagrams.run(perSecond);
                return datagrams;
            } catch (final IOException e) {
                throw TransportException.badRequest("datagrams to " + bind + " failed: " + e.getMessage(), e);
            }
        }

        private void run(final double perSecond) throws IOException {
            final ByteBuffer out = ByteBuffer.allocateDirect(payloadBytes);
            final long startNs = System.nanoTime();
            for (int number = 0; number < count; number++) {
                final long dueNs = startNs + (long) (number * NS_PER_SECOND / perSecond);
                while (System.nanoTime() - dueNs < 0) {
                    takeOrPause();
                }
                out.clear().putInt(0, number);
                sender.write(out);
                take();
            }
            lastNs = Math.max(lastNs, System.nanoTime());
            final long sentNs = lastNs;
            while (System.nanoTime() - Math.max(lastNs, sentNs) < QUIET_NS) {
                takeOrPause();
            }
        }

        /** {@return the payload that came, in megabits a second from the first to the last} */
        double payloadMbit() {
            final double seconds = (lastReceivedNs - firstNs) / NS_PER_SECOND;
            return seconds > 0 ? bytesAfterFirst * BITS / seconds / MEGA : Double.NaN;
        }

        private void takeOrPause() throws IOException {
            if (!take()) {
                LockSupport.parkNanos(PAUSE_NS);
            }
        }

        private boolean take() throws IOException {
            boolean any = false;
            in.clear();
            while (receiver.receive(in) != null) {
                any = true;
                lastReceivedNs = System.nanoTime();
                lastNs = lastReceivedNs;
                if (firstNs == 0) {
                    firstNs = lastReceivedNs;
                } else {
                    bytesAfterFirst += in.position();
                }
                final int number = in.getInt(0);
                if (received.get(number)) {
                    duplicates++;
                }
                received.set(number);
                in.clear();
            }
            return any;
        }
    }
}
