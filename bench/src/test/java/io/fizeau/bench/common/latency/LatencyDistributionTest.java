package io.fizeau.bench.common.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.run.Episodes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LatencyDistributionTest {
    @Test
    void shouldMergeAsIfAllHadBeenRecordedInOne() {
        final SplittableRandom random = new SplittableRandom(3);
        final LatencyRecorder whole = LatencyRecorder.withoutEpisodes();
        final List<LatencyDistribution> parts = new ArrayList<>();
        for (int part = 0; part < 5; part++) {
            final LatencyRecorder recorder = LatencyRecorder.withoutEpisodes();
            for (int i = 0; i < 1_000 * (part + 1); i++) {
                final long value = random.nextLong(1_000_000 >> part);
                whole.record(value);
                recorder.record(value);
            }
            parts.add(recorder.drain());
        }
        assertThat(LatencyDistribution.merge(parts).histogram())
                .isEqualTo(whole.drain().histogram());
    }

    @Test
    void shouldTakeTheMedianOfEachSliceAndKeepItsValues() {
        final LatencyRecorder recorder = LatencyRecorder.withoutEpisodes();
        for (final long medianNs : new long[] {600, 200, 610}) {
            recorder.record(medianNs - 50);
            recorder.record(medianNs);
            recorder.record(100 * medianNs);

            assertThat(recorder.takeRecentMedianNs()).isBetween(medianNs - 4, medianNs + 4);
        }
        assertThat(recorder.takeRecentMedianNs()).isZero();
        assertThat(recorder.drain().histogram().getTotalCount()).isEqualTo(9);

        recorder.record(100);
        assertThat(recorder.takeRecentMedianNs()).isEqualTo(100);
    }

    @Test
    void shouldCountOnePreemptionAsOneEpisode() {
        final LatencyRecorder recorder = LatencyRecorder.withEpisodes();
        for (int i = 0; i < 100_000; i++) {
            // One 8 ms stall at 100,000 msg/s delays 800 messages by 8 ms down to 0.
            final long stallNs = i >= 50_000 && i < 50_800 ? 8_000_000 - (i - 50_000) * 10_000L : 0;
            recorder.record(10_000 + (i * 7_919L) % 1_000 + stallNs);
        }
        final LatencyDistribution distribution = recorder.drain();
        assertThat(distribution.episodesAbove(1_000_000)).isEqualTo(1);
        assertThat(distribution.isSupported(99.9))
                .as("100 samples beyond it, and one event")
                .isFalse();
        assertThat(distribution.isSupported(50)).isTrue();
    }

    @Test
    void shouldNotSupportAP99ThatRestsOnOnePause() {
        final LatencyRecorder recorder = LatencyRecorder.withEpisodes();
        final SplittableRandom random = new SplittableRandom(1);
        long completedNs = 0;
        for (int i = 0; i < 10_000; i++) {
            final long intendedNs = i * 100_000L;
            completedNs = Math.max(completedNs, intendedNs) + (i == 5_000 ? 20_000_000 : random.nextInt(5_000, 50_000));
            recorder.record(completedNs - intendedNs);
        }
        final LatencyDistribution distribution = recorder.drain();
        assertThat(distribution.percentileNs(99)).isGreaterThan(10_000_000);
        assertThat(distribution.isSupported(99)).isFalse();
        assertThat(distribution.isSupported(90)).isTrue();
    }

    @Test
    void shouldCountEpisodesAsUpcrossings() {
        final SplittableRandom random = new SplittableRandom(11);
        final LatencyRecorder recorder = LatencyRecorder.withEpisodes();
        final long[] values = random.longs(5_000, 0, 2_000).toArray();
        for (final long value : values) {
            recorder.record(value);
        }
        final LatencyDistribution distribution = recorder.drain();
        for (final long level : new long[] {0, 10, 500, 1_500, 1_990}) {
            long runs = 0;
            long previous = 0;
            for (final long value : values) {
                if (previous <= level && value > level) {
                    runs++;
                }
                previous = value;
            }
            assertThat(distribution.episodesAbove(level)).as("beyond %d", level).isEqualTo(runs);
        }
    }

    @Test
    void shouldNotSupportPercentileWithFewerThanTenSamplesAbove() {
        final LatencyRecorder recorder = LatencyRecorder.withoutEpisodes();
        for (int i = 0; i < 9_999; i++) {
            recorder.record(i);
        }
        assertThat(recorder.drain().isSupported(99.9)).isFalse();
        for (int i = 0; i < 10_000; i++) {
            recorder.record(i);
        }
        assertThat(recorder.drain().isSupported(99.9)).isTrue();
    }

    @Test
    void shouldCountMissingMessagesAsAtLeastTheDeadline() {
        final LatencyRecorder recorder = LatencyRecorder.withEpisodes();
        for (int i = 0; i < 98; i++) {
            recorder.record(1_000);
        }
        recorder.recordMissing(2, 1, 1_000_000_000);
        final LatencyDistribution distribution = recorder.drain();
        assertThat(distribution.count()).isEqualTo(100);
        assertThat(distribution.percentileNs(98)).isCloseTo(1_000, within(1L));
        assertThat(distribution.percentileNs(99)).isGreaterThanOrEqualTo(1_000_000_000);
    }

    @Test
    void shouldSupportPercentileForScatteredLossButNotForOneBurst() {
        final LatencyRecorder scattered = LatencyRecorder.withEpisodes();
        final LatencyRecorder burst = LatencyRecorder.withEpisodes();
        for (int i = 0; i < 9_500; i++) {
            scattered.record(1_000);
            burst.record(1_000);
        }
        scattered.recordMissing(500, 400, 1_000_000_000);
        burst.recordMissing(500, 1, 1_000_000_000);
        assertThat(scattered.drain().isSupported(99)).isTrue();
        assertThat(burst.drain().isSupported(99)).isFalse();
    }

    @Test
    void shouldUseMaxEpisodeCountWhenMergingConcurrentParts() {
        final SplittableRandom random = new SplittableRandom(23);
        final List<LatencyDistribution> parts = new ArrayList<>();
        for (int part = 0; part < 3; part++) {
            final LatencyRecorder recorder = LatencyRecorder.withEpisodes();
            random.longs(1_000 * (part + 1L), 0, 3_000 >> part).forEach(recorder::record);
            recorder.recordMissing(part, part, 1_000_000);
            parts.add(recorder.drain());
        }
        final LatencyDistribution sum = LatencyDistribution.mergeConcurrent(parts);
        assertThat(sum.histogram()).isEqualTo(LatencyDistribution.merge(parts).histogram());
        for (long level = 0; level < 2_000_000; level += level < 3_100 ? 1 : 100_000) {
            final long beyond = level;
            assertThat(sum.episodesAbove(level))
                    .as("beyond %d", level)
                    .isEqualTo(parts.stream()
                            .mapToLong(part -> part.episodesAbove(beyond))
                            .max()
                            .orElseThrow());
        }
    }

    @Test
    void shouldRetainOnlyValuesRecordedAfterReset() {
        final LatencyRecorder recorder = LatencyRecorder.withEpisodes();
        recorder.record(5_000);
        recorder.recordMissing(3, 2, 1_000_000);
        recorder.reset();
        assertThat(recorder.drain().count()).isZero();
        recorder.record(5_000);
        recorder.reset();
        recorder.record(7_000);
        final LatencyDistribution distribution = recorder.drain();
        assertThat(distribution.count()).isEqualTo(1);
        assertThat(distribution.percentileNs(50)).isCloseTo(7_000, within(7L));
        assertThat(distribution.episodesAbove(6_000)).isEqualTo(1);
        assertThat(distribution.episodesAbove(8_000)).isZero();
    }

    @Test
    void shouldSurviveSerialization() throws IOException, ClassNotFoundException {
        final LatencyRecorder recorder = LatencyRecorder.withEpisodes();
        for (int i = 0; i < 1_000; i++) {
            recorder.record(i % 100);
        }
        final LatencyDistribution sent = recorder.drain();
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(sent);
        }
        final LatencyDistribution received =
                (LatencyDistribution) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        assertThat(received.histogram()).isEqualTo(sent.histogram());
        assertThat(received.episodesAbove(50)).isEqualTo(sent.episodesAbove(50));
    }

    @Test
    void shouldKeepEveryMessageInTheTimelineBinOfItsSendTime() {
        final LatencyRecorder recorder = LatencyRecorder.withEpisodes();
        final SplittableRandom random = new SplittableRandom(1);
        final long[] sendTimesNs = new long[10_000];
        final long[] latenciesNs =
                random.longs(sendTimesNs.length, 1, 1_000_000).toArray();
        for (int i = 0; i < sendTimesNs.length; i++) {
            // Responses are reordered, and the clock passes 0.
            sendTimesNs[i] = -1_000_000_000 + i * 300_000L + random.nextLong(50_000_000);
            recorder.recordMessage(sendTimesNs[i], sendTimesNs[i] + latenciesNs[i]);
        }

        final List<LatencyBin> bins = recorder.drain().timeline();

        assertThat(bins).hasSizeBetween(TimelineRecorder.BIN_COUNT / 2, TimelineRecorder.BIN_COUNT);
        assertThat(bins.stream().mapToLong(LatencyBin::count).sum()).isEqualTo(sendTimesNs.length);
        for (final LatencyBin bin : bins) {
            final LongSummaryStatistics expected = IntStream.range(0, sendTimesNs.length)
                    .filter(i -> sendTimesNs[i] >= bin.startNs() && sendTimesNs[i] < bin.startNs() + bin.widthNs())
                    .mapToLong(i -> latenciesNs[i])
                    .summaryStatistics();
            assertThat(bin)
                    .isEqualTo(new LatencyBin(
                            bin.startNs(), bin.widthNs(), expected.getCount(), expected.getSum(), expected.getMax()));
        }
        assertThat(recorder.drain().timeline()).isEmpty();
    }

    @Test
    void shouldExportTheEpisodesAboveEveryThreshold() {
        final long[] valuesNs = new SplittableRandom(1).longs(60, 1, 2_000).toArray();
        final LatencyRecorder recorder = LatencyRecorder.withEpisodes();
        Arrays.stream(valuesNs).forEach(recorder::record);

        final Episodes episodes = recorder.drain().episodes().orElseThrow();

        for (final long thresholdNs : valuesNs) {
            final long upcrossings = IntStream.range(0, valuesNs.length)
                    .filter(i -> valuesNs[i] > thresholdNs && (i == 0 || valuesNs[i - 1] <= thresholdNs))
                    .count();
            assertThat(episodes.above((double) thresholdNs)).isEqualTo(Math.min(10, upcrossings));
        }
    }
}
