package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.counters.ProtocolCounts;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.load.DeliveryLog;
import io.fizeau.bench.fork.load.MessageTimes;
import io.fizeau.bench.fork.load.ScheduledLoad;
import io.fizeau.bench.fork.recovery.LossPattern;
import io.fizeau.bench.fork.recovery.LossPlanter;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.transports.link.FanOutCounters;
import io.fizeau.transports.link.LinkClient;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** Measures how a fan-out recovers from the losses on its emulated link. Confined to the benchmark thread. */
final class LossMeter {
    private static final int LOG_CAPACITY = 1 << 20;

    /** A receiver of a group delays its NAK at random, so a median needs more losses than in the suite recovery. */
    static final int PLANTED_LOSSES = 15;

    private final BenchmarkFixture fixture;
    private final LinkClient link;
    private final ScheduledLoad stream;
    private final DeliveryLog deliveries = new DeliveryLog(LOG_CAPACITY);

    LossMeter(final BenchmarkFixture fixture, final LinkClient link, final ScheduledLoad stream) {
        this.fixture = fixture;
        this.link = link;
        this.stream = stream;
        stream.logDeliveriesInto(deliveries);
    }

    void beginIteration() {
        deliveries.clear();
    }

    /**
     * Returns the metrics of the impairment's own losses in the iteration whose meter has stopped.
     *
     * @param hasRecoveryTime false if the observed subscriber lacks copies, or has a backlog that would pass for a slow recovery.
     */
    List<SecondaryMetric> ofIteration(final boolean hasRecoveryTime) {
        final List<MessageTimes> messages = deliveries.messages(0);
        if (lostPackets() == 0 || messages.isEmpty()) {
            return List.of();
        }
        return metrics(
                hasRecoveryTime
                        ? medianRecoveryNs(
                                messages, link.lossTimesNs(messages.get(0).intendedNs()))
                        : Double.NaN,
                lostPackets(),
                fixture.meters().traffic().counts());
    }

    /** Plants losses in phases of their own, and returns their metrics. */
    List<SecondaryMetric> plant(
            final LossPattern pattern, final int packets, final int messageBytes, final long deadlineNs) {
        final LossPlanter planter = new LossPlanter(
                stream, link, messageBytes, fixture.network().impairment().jitterNs(), deadlineNs);
        final long[] timesNs = new long[PLANTED_LOSSES];
        final ProtocolCounts counts = fixture.meters()
                .traffic()
                .count(() -> Arrays.setAll(
                        timesNs, index -> planter.measure(pattern, packets).timeNs()));
        return metrics(
                median(LongStream.of(timesNs)),
                pattern == LossPattern.REORDER ? PLANTED_LOSSES : lostPackets(),
                counts);
    }

    /**
     * Returns the median time by which a loss delayed the last message that was published before it.
     *
     * @param messages the deliveries of one subscriber, in the order of publication.
     */
    static double medianRecoveryNs(final List<MessageTimes> messages, final List<Long> lossTimesNs) {
        final long minLatencyNs =
                messages.stream().mapToLong(MessageTimes::latencyNs).min().orElseThrow();
        final LongStream.Builder timesNs = LongStream.builder();
        int next = 1;
        for (final long lossNs : lossTimesNs) {
            while (next < messages.size() && messages.get(next).intendedNs() <= lossNs) {
                next++;
            }
            if (next < messages.size() && messages.get(next - 1).arrivalNs() > lossNs) {
                timesNs.add(messages.get(next - 1).latencyNs() - minLatencyNs);
            }
        }
        return median(timesNs.build());
    }

    private static double median(final LongStream values) {
        final long[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? Double.NaN : (double) sorted[sorted.length / 2];
    }

    private double lostPackets() {
        return fixture.meters().traffic().link().orElseThrow().increase(FanOutCounters.LOST_DATA_PACKETS);
    }

    private List<SecondaryMetric> metrics(final double recoveryNs, final double losses, final ProtocolCounts counts) {
        final double retransmissions = switch (fixture.meters().traffic().protocol()) {
            case TCP, AERON -> fixture.meters().traffic().link().orElseThrow().increase(FanOutCounters.RETRANSMISSIONS);
            case UDP, OTHER -> counts.retransmissions();
        };
        return List.of(
                SecondaryMetric.mean(FanOutMetrics.RECOVERY_TIME, recoveryNs),
                SecondaryMetric.count(FanOutMetrics.LOSSES.id(), losses),
                SecondaryMetric.mean(FanOutMetrics.NAKS_PER_LOSS, counts.naks() / losses),
                SecondaryMetric.mean(FanOutMetrics.RETRANSMISSIONS_PER_LOSS, retransmissions / losses));
    }
}
