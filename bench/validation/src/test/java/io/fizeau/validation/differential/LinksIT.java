package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.HostPort;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.impair.Impairment;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/**
 * Compares changing rates, CoDel, the policer and the latency beside a bulk flow with Linux's own, and a trace with what a plain UDP
 * socket receives. A stream that fills a changing link must have its capacity as goodput. The cases take these seven quantities in turn.
 */
@Tag("links")
class LinksIT extends DifferentialCases {
    private static final int QUANTITIES = 7;
    private static final int PROBES_PER_SECOND = 50;
    private static final int MIN_SECONDS = 30;
    private static final int FRAME_BYTES = 1514;
    private static final int DATAGRAM_BYTES = 1472;
    private static final int TRACE_SECONDS = 20;

    /** The payload of a full segment with timestamps, less the length prefixes of messages of 1 KiB. */
    private static final double TCP_EFFICIENCY = 1448.0 / FRAME_BYTES * 1024 / 1028;

    /** Configures the only path of a guest. */
    private interface Setup {
        void apply(NetemGuest guest) throws Exception;
    }

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "round-trip",
                this::checkRoundTrip,
                "deep-queue",
                () -> checkFullLink("delay=20ms:up.rate=@"
                        + Path.of("../docs/examples/traces/random-walk.trace")
                                .toAbsolutePath()
                                .normalize() + ":up.queue=256k"));
    }

    /** Each direction takes the delay, and the time of one frame at the link's rate. */
    private void checkRoundTrip() throws Exception {
        CommandResult result = fizeau(
                "run --suites roundtrip --transports tcp-nio,aeron-udp --sizes 1000 --impair delay=10ms:rate=2mbit -- -w 1s -r 2s");
        Map.of("tcp-nio", 1000 + 4 + 66, "aeron-udp", 1024 + 32 + 42).forEach((transport, frameBytes) -> {
            double expectedMs = 2 * (10 + frameBytes * 8 / 2e3);
            assertBetween(
                    result.where("transport", transport).value("p50") / 1e6, 0.99 * expectedMs, 1.05 * expectedMs);
        });
    }

    @Override
    int drawnCaseCount() {
        return QUANTITIES;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        DrawnLink link = draw(random);
        switch (number % QUANTITIES) {
            case 1 -> checkSteps(random, link);
            case 2 -> checkGoodput(link, link + ":aqm=codel", 1, guest -> guest.codel("a", link));
            case 3 ->
                checkGoodput(link, link.toString().replace("queue=", "police="), 1, guest -> guest.police("a", link));
            case 4 -> checkLatency(link, "", guest -> {});
            case 5 -> checkLatency(link, ":aqm=codel", guest -> guest.codel("a", link));
            case 6 -> checkTrace(random, link);
            default ->
                checkFullLink("delay=%dus:up.rate=%dkbit/3s;%dkbit/2s:up.queue=%d:seed=%d"
                        .formatted(
                                link.delayUs(),
                                link.kbit(),
                                link.kbit() / random.nextInt(2, 6),
                                Math.round(4 * link.bdpBytes()) + 20L * FRAME_BYTES,
                                random.nextInt(1_000)));
        }
    }

    /** Draws 2 to 20 Mbit/s, 10 to 100 ms and 1 to 16 BDP, of at least ten packets. */
    private static DrawnLink draw(SplittableRandom random) {
        DrawnLink link;
        do {
            DrawnLink empty = new DrawnLink(
                    Math.round(500 * logUniform(random, 10, 100)), Math.round(1000 * logUniform(random, 2, 20)), 0, 0);
            link = new DrawnLink(
                    empty.delayUs(), empty.kbit(), Math.round(logUniform(random, 1, 16) * empty.bdpBytes()), 0);
        } while (link.queueBytes() < 10 * FRAME_BYTES);
        return link;
    }

    private void checkSteps(SplittableRandom random, DrawnLink link) throws Exception {
        List<String> steps = new ArrayList<>();
        int periodSeconds = 0;
        for (int count = random.nextInt(2, 5); steps.size() < count; ) {
            int seconds = random.nextInt(1, 4);
            periodSeconds += seconds;
            steps.add(Math.round(link.kbit() * (steps.isEmpty() ? 1 : logUniform(random, 0.1, 1))) + "kbit/" + seconds);
        }
        checkGoodput(
                link,
                link.toString().replaceFirst("rate=\\w+", "up.rate=" + String.join("s;", steps) + "s:down.$0"),
                periodSeconds,
                guest -> guest.steps("a", link, steps));
    }

    /** Overflows of the queue make the receiver hold back up to a tenth of the measurement, at its start, its end, or neither. */
    private void checkFullLink(String impairment) throws Exception {
        CommandResult result =
                fizeau("run --suites throughput --transports tcp-nio --sizes 1024 --impair %s", impairment);
        double capacityMbit = Impairment.parse(impairment).toServer().meanBitsPerSecond() / 1e6 * TCP_EFFICIENCY;
        assertBetween(result.value("goodput") / capacityMbit, 0.985 * result.value("link:utilization"), 1.003);
    }

    /** The reference has its own, longer times, so it exposes default times that are too short. */
    private void checkGoodput(DrawnLink link, String impairment, int periodSeconds, Setup setup) throws Exception {
        CommandResult result =
                fizeau("run --suites throughput --transports tcp-nio --sizes 1024 --impair %s", impairment);
        int warmUpSeconds = 2 * result.seconds("warmupTime");
        int seconds = warmUpSeconds + (MIN_SECONDS / periodSeconds + 1) * periodSeconds;
        assertNearOrWithinSpread(
                result.value("goodput"),
                run -> unchecked(() -> runGuest(link, seconds, setup).goodput("a", 0, warmUpSeconds)),
                mbit -> 0.1 * mbit);
        assertThat(result.diagnosis().bottleneck()).as(result.text()).isIn(Bottleneck.LINK_RATE, Bottleneck.LOSS);
        assertThat(result.diagnosis().bottleneck() == Bottleneck.LINK_RATE || result.value("link:utilization") < 0.8)
                .as("a full link is limited by its rate")
                .isTrue();
    }

    private void checkLatency(DrawnLink link, String aqm, Setup setup) throws Exception {
        CommandResult result = fizeau(
                "run --suites openloop --transports tcp-nio --sizes 32 --rates %s --impair %s -- -p background=cubic",
                PROBES_PER_SECOND, link + aqm);
        int warmUpSeconds = 3 * result.seconds("warmupTime") / 2;
        int seconds = warmUpSeconds
                + Math.max(MIN_SECONDS, result.seconds("measurementTime"))
                + NetemGuest.PROBE_MARGIN_SECONDS;
        Map<Integer, NetemGuest> guests = new HashMap<>();
        IntFunction<NetemGuest> guestOf = run -> guests.computeIfAbsent(
                run,
                any -> unchecked(() -> runGuest(link, seconds, guest -> {
                    setup.apply(guest);
                    guest.probe("a", warmUpSeconds, PROBES_PER_SECOND);
                })));
        assertNearOrWithinSpread(
                result.value("p50") / 1e6,
                run -> unchecked(() -> guestOf.apply(run).latencyMs("a", 50)),
                ms -> 0.1 * ms);
        assertNearOrWithinSpread(
                result.value("p99") / 1e6,
                run -> unchecked(() -> guestOf.apply(run).latencyMs("a", 99)),
                ms -> 0.25 * ms);
    }

    private NetemGuest runGuest(DrawnLink link, int seconds, Setup setup) throws Exception {
        NetemGuest guest = new NetemGuest(Files.createTempDirectory(home, "guest"), seconds);
        guest.add("a", link, "cubic");
        setup.apply(guest);
        guest.run();
        return guest;
    }

    private static <T> T unchecked(Callable<T> task) {
        try {
            return task.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** The trace is shorter than the measurement, so that it repeats. Its rate changes four times a second, and is at times 0. */
    private void checkTrace(SplittableRandom random, DrawnLink link) throws Exception {
        int periodMs = random.nextInt(5_000, 15_000);
        List<Integer> timesMs = new ArrayList<>();
        double perMs = 0;
        for (int ms = 0; ms < periodMs; ms++) {
            perMs = ms % 250 > 0
                    ? perMs
                    : random.nextInt(8) == 0 ? 0 : random.nextDouble() * link.kbit() / 8 / FRAME_BYTES;
            timesMs.addAll(Collections.nCopies((int) (perMs + random.nextDouble()), ms));
        }
        timesMs.add(periodMs);
        long[] expected = new long[TRACE_SECONDS];
        for (int startMs = 0; startMs < 1000 * TRACE_SECONDS; startMs += periodMs) {
            for (int ms : timesMs) {
                if (startMs + ms < 1000 * TRACE_SECONDS) {
                    expected[(startMs + ms) / 1000]++;
                }
            }
        }
        Path file = Files.write(
                home.resolve("drawn.trace"),
                timesMs.stream().map(String::valueOf).toList());

        long[] received =
                saturate("delay=" + link.delayUs() + "us:up.rate=@" + file + ":up.queue=" + link.queueBytes(), link);

        System.out.println(
                "  " + link + ": " + Arrays.toString(received) + " packets, of " + Arrays.toString(expected));
        assertBetween(
                (double) IntStream.range(0, TRACE_SECONDS)
                        .filter(second ->
                                Math.abs(received[second] - expected[second]) <= Math.max(3, 0.02 * expected[second]))
                        .count(),
                0.95 * TRACE_SECONDS,
                TRACE_SECONDS);
    }

    /** Sends at twice the highest rate, and returns the packets that arrive in each second. */
    private static long[] saturate(String impairment, DrawnLink drawn) throws Exception {
        long[] received = new long[TRACE_SECONDS];
        InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (Link link = Links.named("udp-proxy").open();
                DatagramChannel receiver = DatagramChannel.open().bind(loopback);
                DatagramChannel sender = DatagramChannel.open()) {
            link.apply(Impairment.parse(impairment));
            sender.connect(
                    ((HostPort) link.routeTo(HostPort.of((InetSocketAddress) receiver.getLocalAddress()))).resolve());
            receiver.configureBlocking(false);
            ByteBuffer buffer = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
            long leadInNs = 1_000_000_000;
            link.seekRates(-leadInNs);
            long startNs = System.nanoTime();
            long sent = 0;
            for (long second = -1; second < TRACE_SECONDS; LockSupport.parkNanos(100_000)) {
                long elapsedNs = System.nanoTime() - startNs;
                for (; sent < 2e-6 * elapsedNs * drawn.kbit() / 8 / FRAME_BYTES; sent++) {
                    sender.write(buffer.clear());
                }
                second = Math.floorDiv(elapsedNs - leadInNs - 1000 * drawn.delayUs(), 1_000_000_000L);
                while (receiver.receive(buffer.clear()) != null) {
                    if (second >= 0 && second < TRACE_SECONDS) {
                        received[(int) second]++;
                    }
                }
            }
        }
        return received;
    }
}
