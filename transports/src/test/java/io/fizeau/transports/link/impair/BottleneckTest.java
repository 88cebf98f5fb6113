package io.fizeau.transports.link.impair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the bottleneck in virtual time, against direct models of a trace, a token bucket and RFC 8289. */
class BottleneckTest {
    private static final long MS = 1_000_000;
    private static final int FRAME = 1514;

    @TempDir
    Path directory;

    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[2048]);
    private final List<Long> departuresNs = new ArrayList<>();
    private long nowNs;

    @Test
    void shouldFollowUnequalStepsAndRepeatThem() {
        ImpairedPath path = path("rate=8mbit/2ms;0bit/5ms;4mbit/4ms");
        for (int i = 0; i < 9; i++) {
            path.offer(0, packet, 0, 1_000);
        }
        runUntil(path, Long.MAX_VALUE - 1);

        assertThat(departuresNs).map(ns -> ns / MS).containsExactly(1L, 2L, 9L, 11L, 12L, 13L, 20L, 22L, 23L);
        assertThat(path.capacityBytes(22 * MS)).isEqualTo(8_000);
    }

    @Test
    void shouldFindTheTimesAtWhichFlowsHaveRecoveredFromOutages() {
        RateSchedule rate = Impairment.parse("rate=0bit/1s;100mbit/7s;0bit/2s")
                .changingRates()
                .get(0);

        assertThat(rate.longestOutageNs() / MS).isEqualTo(3_000);
        assertThat(Stream.of(500L, 3_000L, 6_000L, 9_000L).map(ms -> rate.activeTimeNs(ms * MS) / MS))
                .containsExactly(4_000L, 4_000L, 6_000L, 14_000L);
        assertThat(Impairment.parse("rate=1mbit/1s;0bit/2s")
                        .changingRates()
                        .get(0)
                        .activeTimeNs(MS))
                .isEqualTo(MS);
    }

    /** The reference spends each opportunity on the packets that are waiting, and loses its rest. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void shouldDeliverAtTheOpportunitiesOfATrace(int seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        int[] timesMs = random.ints(200, 0, 300).sorted().toArray();
        ImpairedPath path = path("rate=@"
                + write(Arrays.stream(timesMs).mapToObj(String::valueOf).collect(Collectors.joining("\n")))
                + ":queue=256m");
        long[] arrivalsNs = random.longs(3_000, 1, seed * 1_000L * MS).sorted().toArray();
        int[] lengths = random.ints(arrivalsNs.length, 60, FRAME + 1).toArray();
        path.seekRate(0, 0);
        for (int i = 0; i < arrivalsNs.length; i++) {
            runUntil(path, arrivalsNs[i]);
            path.offer(arrivalsNs[i], packet, 0, lengths[i]);
        }
        runUntil(path, Long.MAX_VALUE - 1);

        List<Long> expected = new ArrayList<>();
        for (int opportunity = 0; expected.size() < lengths.length; opportunity++) {
            long timeNs = MS
                    * (timesMs[opportunity % timesMs.length]
                            + (long) (opportunity / timesMs.length) * timesMs[timesMs.length - 1]);
            for (int left = FRAME, i = expected.size();
                    left > 0 && i < lengths.length && arrivalsNs[i] <= timeNs;
                    i++) {
                int sent = Math.min(left, lengths[i]);
                left -= sent;
                lengths[i] -= sent;
                if (lengths[i] == 0) {
                    expected.add(timeNs);
                }
            }
        }
        assertThat(departuresNs).isEqualTo(expected);
    }

    @Test
    void shouldHoldTheMeanRateAndThenSeek() {
        ImpairedPath path = path("rate=16mbit/10ms;0bit/10ms");
        path.holdMeanRate(0);
        IntStream.range(0, 4).forEach(i -> path.offer(0, packet, 0, 1_000));
        runUntil(path, 3 * MS / 2);
        path.seekRate(3 * MS / 2, -9 * MS);
        runUntil(path, 20 * MS);

        assertThat(departuresNs).containsExactly(MS, 2 * MS, 11 * MS, 23 * MS / 2);
        assertThat(path.capacityBytes(23 * MS / 2)).isEqualTo(3_500);
    }

    @Test
    void shouldPassABurstAtOnceAndThenOnlyTheRateOfAPolicer() {
        ImpairedPath path = path("rate=8mbit:police=10000");
        for (long timeNs = 0; timeNs <= 100 * MS; timeNs += MS / 4) {
            path.offer(timeNs, packet, 0, 1_000);
            runUntil(path, timeNs);
        }

        assertThat(departuresNs).hasSize(110).startsWith(0L, MS / 4, MS / 2);
        assertThat(path.counts().lostByQueue()).isEqualTo(401 - 110);
        assertThat(path.counts().delayed()).isZero();
    }

    /** With twice the rate, a packet has waited 5 ms after 10 ms. Drop n + 1 follows drop n after 100 ms / sqrt(n). */
    @Test
    void shouldDropByTheControlLawOfCodel() {
        ImpairedPath path = path("rate=8mbit:queue=1m:aqm=codel");
        List<Long> dropsNs = new ArrayList<>();
        path.onAqmDrop(arrivalNs -> dropsNs.add(nowNs));
        for (long timeNs = 0; timeNs < 500 * MS; timeNs += MS / 2) {
            runUntil(path, timeNs);
            path.offer(timeNs, packet, 0, 1_000);
        }

        assertThat(dropsNs).map(ns -> ns / MS).containsExactly(110L, 210L, 281L, 339L, 389L, 434L, 474L);
        assertThat(path.counts().lostByQueue()).isEqualTo(dropsNs.size());
        assertThat(path.counts().held()).isEqualTo(1_000 - dropsNs.size() - departuresNs.size());
    }

    /** Each second has the same overload. A frame takes 1.5 ms, and a packet 1 ms. */
    @Test
    void shouldNotLetCodelDropTheSamePacketOfEveryCycle() {
        ImpairedPath path = path("rate=8mbit:queue=1m:aqm=codel");
        List<Long> dropsMs = new ArrayList<>();
        path.onAqmDrop(arrivalNs -> dropsMs.add(nowNs / MS % 1_000));
        for (long timeNs = 0; timeNs < 30_000 * MS; timeNs += MS / 2) {
            runUntil(path, timeNs);
            if (timeNs / MS % 1_000 < 70) {
                path.offer(timeNs, packet, 0, 1_000);
            }
        }

        assertThat(dropsMs).hasSize(30).contains(109L, 110L, 111L).isSubsetOf(109L, 110L, 111L, 112L);
    }

    @Test
    void shouldNotLetCodelDropFromAQueueOfOnePacket() {
        ImpairedPath path = path("rate=80kbit:aqm=codel");
        path.offer(0, packet, 0, 1_000);
        for (long timeNs = 0; timeNs < 5_000 * MS; timeNs += 100 * MS) {
            path.offer(timeNs, packet, 0, 1_000);
            runUntil(path, timeNs + 99 * MS);
        }

        assertThat(path.counts().lost()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rate=10mbit/2s;0bit/500ms:queue=64k",
                "rate=1mbit:queue=64k:aqm=codel",
                "up.rate=1mbit:up.queue=64k:up.aqm=codel:up.target=1ms:up.interval=20ms",
                "rate=1mbit:police=100k"
            })
    void shouldKeepTheText(String text) {
        assertThat(Impairment.parse(text).text()).isEqualTo(text);
    }

    @Test
    void shouldKnowATraceByItsContent() throws IOException {
        Impairment first = Impairment.parse("down.rate=@" + write("1\n2\n"));

        assertThat(first.text()).matches("down.rate=@lte-\\p{XDigit}{6}\\.trace:down.queue=64k");
        assertThat(Impairment.parse("down.rate=@" + write("1\r\n2"))).isEqualTo(first);
        assertThat(Impairment.parse("down.rate=@" + write("1\n3\n"))).isNotEqualTo(first);
        assertThat(Impairment.parse(first.text()).toClient().meanBitsPerSecond())
                .isEqualTo(12_112_000);
        assertThat(CapacityTraces.contents(first).values()).containsExactly("1\n2\n");
    }

    @ParameterizedTest
    @CsvSource({
        "1|2|2.5, lte.trace:3: '2.5' is not a time",
        "5||4, lte.trace:3: 4 ms precedes",
        "0|0, lte.trace:2: a trace must end",
        "-1, lte.trace:1:",
        "'', lte.trace:1:"
    })
    void shouldNameTheLineOfABadTrace(String lines, String message) throws IOException {
        Path file = write(lines.replace('|', '\n'));

        assertThatThrownBy(() -> Impairment.parse("rate=@" + file)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "rate=1mbit;2mbit, steps of a rate and a duration",
        "rate=0bit/1s;0bit/2s, needs a step",
        "aqm=codel, requires rate",
        "rate=1mbit:aqm=red, must be codel",
        "rate=1mbit:target=1ms, requires aqm",
        "rate=1mbit:queue=9k:police=9k, a policer has no queue",
        "rate=@missing.trace, no such file"
    })
    void shouldRejectABadBottleneck(String text, String message) {
        assertThatThrownBy(() -> Impairment.parse(text)).hasMessageContaining(message);
    }

    @Test
    void shouldHaveAFeatureForEachParameter() {
        Set<ImpairmentFeature> features = ImpairmentFeature.of(
                Impairment.parse(
                        "up.loss=1%:up.burst=1ms:down.gilbert=0.1/0.5:drops=1:blackout=1s+1s:delay=1ms:jitter=1ms:reorder=1%:duplicate=1%:corrupt=1%:rate=1mbit/1s;2mbit/1s:up.aqm=codel:up.target=1ms:down.police=9k"));

        assertThat(features).containsExactly(ImpairmentFeature.values());
    }

    private Path write(String content) throws IOException {
        return Files.writeString(directory.resolve("lte.trace"), content);
    }

    private static ImpairedPath path(String impairment) {
        return Impairment.parse(impairment).newPath(LinkDirection.TO_SERVER, new PathLimits(4_096, 2_048, 0, 0));
    }

    private void runUntil(ImpairedPath path, long endNs) {
        while (path.nextReleaseNs() <= endNs) {
            nowNs = path.nextReleaseNs();
            path.poll(nowNs, (buffer, offset, length) -> departuresNs.add(nowNs));
        }
    }
}
