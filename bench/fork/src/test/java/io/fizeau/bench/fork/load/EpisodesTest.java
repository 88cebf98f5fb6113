package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.NanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a stall of all connections counts as one episode across all trackers. */
class EpisodesTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final double RATE = 1_000;
    /** Each period begins with a stall. */
    private static final int PERIOD_MS = 300;

    private static final long STALL_MS = 100;

    @ParameterizedTest
    @CsvSource({"1, 1", "1, 4", "4, 4", "1, 64"})
    void shouldCountStallOnceAcrossTrackersAndConnections(final int trackers, final int connections) {
        final PhaseReport report = run(trackers, connections, 9, 0);
        assertThat(report.responseTime().episodesAbove(50 * MS)).isEqualTo(9);
        assertThat(report.responseTime().isSupported(90))
                .as("300 messages beyond it, and nine events")
                .isFalse();
        assertThat(run(trackers, connections, 10, 0).responseTime().isSupported(90))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "4, 4", "1, 4"})
    void shouldCountLossBurstOnce(final int trackers, final int connections) {
        final PhaseReport report = run(trackers, connections, 0, 9);
        assertThat(report.counts().lost()).isEqualTo(9 * STALL_MS);
        assertThat(report.responseTime().episodesAbove(500 * MS)).isEqualTo(9);
        assertThat(report.responseTime().isSupported(90)).isFalse();
    }

    @Test
    void shouldCountStallOnceOnAConnectionThatReorders() {
        assertThat(run(1, 1, 16, 5, 0).responseTime().episodesAbove(50 * MS)).isBetween(5L, 6L);
    }

    /**
     * Simulates periods with a stall, after which the connections are drained one by one, and then periods with a loss
     * burst.
     */
    private static PhaseReport run(final int trackerCount, final int connections, final int stalls, final int losses) {
        return run(trackerCount, connections, connections, stalls, losses);
    }

    private static PhaseReport run(
            final int trackerCount, final int connections, final int sockets, final int stalls, final int losses) {
        final VirtualTimeSink sink = new VirtualTimeSink();
        final PacedSender sender = new PacedSender(
                Arrivals.parse("constant", RATE, 1).newSchedule(), RATE, TimeUnit.SECONDS.toNanos(1), sink, sink);
        final List<ResponseTracker> trackers = IntStream.range(0, trackerCount)
                .mapToObj(i -> new ResponseTracker(sender, trackerCount, connections))
                .toList();
        sender.begin(1);
        trackers.forEach(ResponseTracker::open);
        final int messages = PERIOD_MS * (stalls + losses);
        for (int first = 0; first < messages; first += PERIOD_MS) {
            final boolean isLossy = first >= PERIOD_MS * stalls;
            for (int i = 0; i < PERIOD_MS; i++) {
                sender.sendNext();
            }
            final long stallEndsNs = sink.intendedNs(first) + STALL_MS * MS;
            LongStream.range(first, first + (isLossy ? 0 : STALL_MS))
                    .boxed()
                    .sorted(Comparator.comparingLong(sequence -> sequence % sockets))
                    .forEach(sequence -> respond(trackers, sink, sequence, stallEndsNs + sequence % sockets));
            for (long sequence = first + STALL_MS; sequence < first + PERIOD_MS; sequence++) {
                respond(trackers, sink, sequence, sink.intendedNs(sequence) + 10_000 + sequence % 7);
            }
        }
        trackers.forEach(ResponseTracker::close);
        return PhaseReport.of(sender, 0, trackers, 0, 0, sink.nanoTime());
    }

    private static void respond(
            final List<ResponseTracker> trackers, final VirtualTimeSink sink, final long sequence, final long nowNs) {
        trackers.get((int) (sequence % trackers.size())).onResponse(sequence, sink.intendedNs(sequence), nowNs);
    }

    /** Accepts every message immediately. Its virtual clock advances only when the sender idles. */
    private static final class VirtualTimeSink implements PacedSink, NanoClock {
        private final List<Long> intendedNs = new ArrayList<>();
        private long nowNs;

        long intendedNs(final long sequence) {
            return intendedNs.get((int) sequence);
        }

        @Override
        public long nanoTime() {
            return nowNs;
        }

        @Override
        public SendStatus offer(final long sequence, final long newIntendedNs) {
            intendedNs.add(newIntendedNs);
            return SendStatus.ACCEPTED;
        }

        @Override
        public void onRejected(final SendStatus status) {}

        @Override
        public void poll() {}

        @Override
        public void idle(final long untilNs) {
            nowNs = untilNs;
        }
    }
}
