package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.diagnosis.Bottleneck;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.commons.statistics.distribution.BinomialDistribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares the suite {@code fanout} with formulas and with its packet capture. The cases take six quantities in turn. */
@Tag("fanout")
class FanOutIT extends DifferentialCases {
    private static final List<String> RELIABLE =
            List.of("tcp-nio", "aeron-udp", "aeron-udp?group=mdc", "aeron-udp?group=multicast");
    private static final List<String> WAITING =
            List.of("tcp-nio", "aeron-ipc?group=shared", "aeron-udp?group=mdc", "aeron-udp?group=multicast");
    private static final int QUANTITIES = 6;
    private static final String SERVER = "10.88.1.1";

    /** What the link emulator sustains beside client and server on two CPUs. */
    private static final double MAX_PACKETS_PER_SECOND = 8000;

    /** The headers of Ethernet, IP, and TCP or UDP, and at most those of a message with its padding. */
    private static final int MAX_OVERHEAD_BYTES = 14 + 28 + 63;

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "overload",
                this::checkOverload,
                "distant-duplicates",
                this::checkDistantDuplicates,
                "slow-subscriber-remedy",
                this::checkRemedy);
    }

    private void checkRemedy() throws Exception {
        CommandResult result = fizeau(
                "run --suites fanout --transports aeron-udp?group=multicast --why -- -w 1s -r 3s -p subscribers=3 -p slowSubscriber=700");
        assertThat(result.text().replaceAll("\\s+", " "))
                .containsPattern("with fc=max: [^;]*faster[^;]*; the bad subscriber lost \\S+ messages in \\d+ gap")
                .doesNotContain("--flamegraph");
    }

    /** A subscriber that is not slow must not excuse the saturation of the link. */
    private void checkOverload() throws Exception {
        CommandResult result = fizeau(
                "run --suites fanout --transports aeron-udp?group=mdc --rates 1k --impair rate=10mbit -- -w 1s -p subscribers=2 -p slowSubscriber=100k");

        assertThat(result.where("slowSubscriber", "100k").finding("SATURATED"))
                .as(result.text())
                .isPresent();
    }

    private void checkDistantDuplicates() throws Exception {
        CommandResult result = fizeau(
                "run --suites fanout --transports udp?group=multicast --rates 1k --impair %s -- -w 1s -r 3s -p subscribers=2 -p impaired=one",
                "duplicate=10%:loss=5%:delay=200ms");

        assertNear(result.value("bad:lost"), result.value("recovery:losses"));
        assertNear(result.value("bad:rate"), 950);
        assertThat(result.value("bad:backlog")).isZero();
    }

    @Override
    int drawnCaseCount() {
        return QUANTITIES * RELIABLE.size();
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        int turn = (number - 1) / QUANTITIES % RELIABLE.size();
        int subscribers = (int) logUniform(random, 2, 17);
        switch ((number - 1) % QUANTITIES) {
            case 0 -> checkBytes(random, RELIABLE.get(turn), subscribers);
            case 1 -> checkCapacity(random, RELIABLE.get(turn), subscribers);
            case 2 -> checkSlowSubscriber(random, WAITING.get(turn), subscribers);
            case 3 -> checkIndependentLoss(random, subscribers);
            case 4 -> checkPlantedLoss(random, RELIABLE.get(turn), subscribers);
            default -> checkDelivery(random, RELIABLE.get(turn), subscribers);
        }
    }

    private void checkBytes(SplittableRandom random, String transport, int subscribers) throws Exception {
        int bytes = (int) logUniform(random, 32, 8192);
        int rate = rate(random, subscribers, bytes);
        String command =
                "run --suites fanout --transports %s --sizes %s --rates %s --impair none --pcap -- -wi 0 -r 3s -p subscribers=%s";
        double copyBytes = capturedBytes(fizeau(command, transport, bytes, rate, 1));
        double expected = copyBytes * copies(transport, subscribers);
        CommandResult result = fizeau(command, transport, bytes, rate, subscribers);

        assertNear(capturedBytes(result), expected);
        assertNear(result.value("sender:bytes.norm"), expected);
    }

    /** The capture also has the ten messages whose payload is verified. */
    private static double capturedBytes(CommandResult result) throws Exception {
        return CapturedPacket.read(result.folder()).stream()
                        .filter(packet -> packet.source().equals(SERVER) && packet.isData())
                        .mapToDouble(CapturedPacket::payloadBytes)
                        .sum()
                / (result.secondary("messages:accepted") + 10);
    }

    private void checkCapacity(SplittableRandom random, String transport, int subscribers) throws Exception {
        int bytes = (int) logUniform(random, 512, 1300);
        int capacity = rate(random, subscribers, bytes);
        long kbit = Math.round(8e-3 * capacity * bytes * copies(transport, subscribers));
        CommandResult result = fizeau(
                "sweep --suites fanout --transports %s --sizes %s --impair rate=%skbit:queue=128k --from %s --precision 5%% -- -p subscribers=%s",
                transport, bytes, kbit, Math.round(capacity * logUniform(random, 0.4, 3)), subscribers);

        assertBetween(
                result.table().at("/curves/0/brackets/0/sustainedPerSecond").asDouble(),
                0.9 * capacity * bytes / (bytes + MAX_OVERHEAD_BYTES),
                capacity);
        assertThat(result.text()).contains("limited by link rate");
    }

    private void checkSlowSubscriber(SplittableRandom random, String transport, int subscribers) throws Exception {
        int bytes = (int) logUniform(random, 1024, 8192);
        int rate = 3 * rate(random, subscribers, bytes);
        String slowRate = Long.toString(Math.round(rate * logUniform(random, 0.1, 0.5)));
        String command =
                "run --suites fanout --transports %s --sizes %s --rates %s -- -w 1s -p subscribers=%s -p slowSubscriber=%s";
        CommandResult waiting =
                fizeau(command, transport, bytes, rate, subscribers, slowRate).where("slowSubscriber", slowRate);
        waiting.finding("SLOW_SUBSCRIBER_HIDDEN").ifPresent(CommandResult::refuse); // the row then has no rate

        assertNear(waiting.value("fanout:delivered"), Double.parseDouble(slowRate));
        assertThat(waiting.value("bad:lost")).isZero();
        assertThat(waiting.diagnosis().bottleneck()).isEqualTo(Bottleneck.RECEIVER);
        if (transport.startsWith("aeron-udp")) {
            CommandResult max = fizeau(command, transport + "&fc=max", bytes, rate, subscribers, slowRate)
                    .where("slowSubscriber", slowRate);
            assertNear(max.value("fanout:delivered"), rate);
            assertThat(max.value("bad:lost")).isPositive();
            assertThat(max.value("bad:disconnects")).isPositive();
        }
    }

    private void checkIndependentLoss(SplittableRandom random, int subscribers) throws Exception {
        int bytes = (int) logUniform(random, 32, 1400);
        double percent = Math.round(100 * logUniform(random, 0.2, 10)) / 100.0;
        CommandResult result = fizeau(
                "run --suites fanout --transports udp?group=multicast --sizes %s --rates %s --impair loss=%s%%:seed=%s -- -w 1s -p impaired=each -p subscribers=%s",
                bytes, rate(random, subscribers, bytes), percent, random.nextInt(1_000_000), subscribers);
        int sent = (int) result.secondary("messages:scheduled");
        BinomialDistribution complete = BinomialDistribution.of(sent, Math.pow(1 - percent / 100, subscribers));

        assertBetween(
                sent - result.value("missing"),
                complete.inverseCumulativeProbability(0.0005),
                complete.inverseCumulativeProbability(0.9995));
    }

    private void checkPlantedLoss(SplittableRandom random, String transport, int subscribers) throws Exception {
        int bytes = (int) logUniform(random, 32, 4096);
        CommandResult result = fizeau(
                "run --suites fanout --transports %s --sizes %s --rates %s --impair delay=%sus --pcap -- -w 1s -r 1s -p subscribers=%s -p impaired=%s -p pattern=%s",
                transport,
                bytes,
                rate(random, subscribers, bytes) / 2,
                Math.round(logUniform(random, 2500, 15_000)),
                subscribers,
                random.nextBoolean() ? "shared" : "one",
                random.nextInt(3) == 0 ? "tail" : "gap");
        List<CapturedPacket> packets = CapturedPacket.read(result.folder());
        double losses =
                (double) packets.stream().filter(CapturedPacket::isPlantedLoss).count();
        List<String> positions = packets.stream()
                .filter(packet -> packet.source().equals(SERVER) && packet.isData())
                .map(CapturedPacket::position)
                .toList();

        assertBetween(result.value("recovery:losses"), losses, losses);
        assertNear(
                result.value("recovery:retransmissions"),
                (positions.size() - Set.copyOf(positions).size()) / losses);
        if (transport.startsWith("aeron")) {
            assertNear(
                    result.value("recovery:naks"),
                    packets.stream().filter(CapturedPacket::isNak).count() / losses);
        }
        // Fizeau repeats a loss whose lead-in was disturbed. Its median of 15 then lies between two ranks of the
        // capture.
        List<Double> timesMs =
                CapturedPacket.retransmissionTimesMs(packets).stream().sorted().toList();
        double toleranceMs = Math.max(0.5, 0.03 * timesMs.get(7));
        assertBetween(
                result.value("recovery:time") / 1e6,
                timesMs.get(7) - toleranceMs,
                timesMs.get(timesMs.size() - 8) + toleranceMs);
    }

    /** Each subscriber checks its sequence. A gap, a duplicate or a wrong byte would make the row invalid. */
    private void checkDelivery(SplittableRandom random, String transport, int subscribers) throws Exception {
        int bytes = (int) logUniform(random, 32, 8192);
        CommandResult result = fizeau(
                "run --suites fanout --transports %s --sizes %s --rates %s --impair loss=1%%:reorder=1%%:duplicate=1%%:corrupt=1%%:seed=%s -- -w 1s -p deadline=5s -p subscribers=%s -p impaired=%s",
                transport,
                bytes,
                rate(random, subscribers, bytes) / 2,
                random.nextInt(1_000_000),
                subscribers,
                random.nextBoolean() ? "shared" : "each");

        assertBetween(result.value("fanout:missingCopies"), 0, 0);
    }

    private static int rate(SplittableRandom random, int subscribers, int bytes) {
        return (int) (logUniform(random, 0.4, 1) * MAX_PACKETS_PER_SECOND / subscribers / Math.ceil(bytes / 1376.0));
    }

    private static int copies(String transport, int subscribers) {
        return transport.contains("multicast") ? 1 : subscribers;
    }

    private static void assertNear(double measured, double expected) {
        assertBetween(measured, 0.95 * expected, 1.05 * expected);
    }
}
