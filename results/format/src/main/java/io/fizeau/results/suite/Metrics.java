package io.fizeau.results.suite;

import static io.fizeau.results.suite.Metric.descriptive;
import static io.fizeau.results.suite.Metric.higherIsBetter;
import static io.fizeau.results.suite.Metric.lowerIsBetter;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The metrics that any suite may report. A derived metric is computed from JMH's primary result or from several secondary results. The
 * id of any other metric is the label of a secondary result.
 */
public final class Metrics {
    private static final String NS = "ns";
    private static final String MBIT = "Mbit/s";
    private static final String FRACTION = "fraction";

    /** The equivalence margin of tail percentiles, which vary more between forks than the median does. */
    private static final double TAIL_THRESHOLD = 0.10;

    /** Derived: the median round-trip time of a closed loop, or the median response time of an open loop. */
    public static final Metric P50 = percentile("p50");

    /** Derived: the 99th percentile of the same distribution as {@link #P50}. */
    public static final Metric P99 = percentile("p99");

    /** Derived: the 99.9th percentile. */
    public static final Metric P999 = percentile("p99.9");

    /** Derived: the highest latency of all forks. */
    public static final Metric MAX = percentile("max");

    /** Derived: the mean of the same distribution as {@link #P50}, in a suite. */
    public static final Metric MEAN = lowerIsBetter("mean", "mean", NS);

    /** Derived: the mean of JMH's samples, which is its score. */
    public static final Metric SAMPLE_MEAN = lowerIsBetter("mean", "mean time", NS);

    /** Derived: JMH's median over the samples of all forks, if JMH kept no histogram. */
    public static final Metric POOLED_MEDIAN = descriptive("pooled.median", NS);

    /** Derived: JMH's average time per operation. */
    public static final Metric TIME = lowerIsBetter("time", "time per operation", NS);

    /** Derived: JMH's operations per second, or the messages per second of the {@link #GOODPUT} if a fork reports one. */
    public static final Metric THROUGHPUT = higherIsBetter("throughput", "throughput", "1/s");

    /** Derived: the send rate of an open loop. It follows the offered rate, so higher is not better. */
    public static final Metric SEND_RATE = descriptive("throughput", "1/s");

    /** Derived: the throughput in units of 10^6 payload bytes per second. */
    public static final Metric BANDWIDTH = higherIsBetter("bandwidth", "bandwidth", "MB/s");

    /** Derived: the size of the client's send batches. */
    public static final Metric BATCH_SIZE = descriptive("batchBytes", "B");

    /** Derived: the messages of an open loop that were lost or never sent. */
    public static final Metric MISSING = total("missing");

    /** Derived: the time for which the forks of an open loop sent measured messages. */
    public static final Metric MEASURED_TIME = descriptive("measured", "ms").withAggregation(Aggregation.SUM);

    /** The 99th percentile of the schedule lag of an open loop. */
    public static final Metric SCHEDULE_LAG =
            descriptive("scheduleLag:p99", NS).withAggregation(Aggregation.GEOMETRIC_MEAN);

    /** The TCP segments, datagrams or Aeron frames that client and server retransmitted over a link or between hosts. */
    public static final Metric RETRANSMISSIONS = descriptive("retransmissions", "#");

    /** The NAKs for which Aeron retransmitted one or more packets. Its {@link #RETRANSMISSIONS} are unknown. */
    public static final Metric ANSWERED_NAKS = descriptive("naksAnswered", "#");

    /** The {@link #RETRANSMISSIONS} that the receiver did not need. */
    public static final Metric SPURIOUS_RETRANSMISSIONS = descriptive("retransmissions:spurious", "#");

    /** The sends of a stream that the transport refused. */
    public static final Metric BACK_PRESSURED = descriptive("backPressured", "#");

    /** Derived: the goodput that the model of the row's congestion control predicts. */
    public static final Metric MODEL_GOODPUT = descriptive("model:goodput", MBIT);

    /** Derived: the measured value divided by the model's value. */
    public static final Metric MODEL_RATIO = descriptive("model:ratio", "ratio");

    /** The measured mean of a service time that blocks the server's handler. */
    public static final Metric HANDLER_WAIT = descriptive("server:handlerWait", "ns");

    /** The client's CPU time per message. */
    public static final Metric CLIENT_CPU =
            lowerIsBetter("client:cpu.norm", "client CPU time", "ns/op").withKind(MetricKind.COST);

    /** The server's CPU time per message. */
    public static final Metric SERVER_CPU =
            lowerIsBetter("server:cpu.norm", "server CPU time", "ns/op").withKind(MetricKind.COST);

    /** The sum of those two. */
    public static final Metric CPU =
            lowerIsBetter("cpu.norm", "CPU/msg", "ns/op").withKind(MetricKind.COST);

    /** The CPU time per message of the processes that client or server started, such as a broker. */
    public static final Metric PROCESS_CPU =
            lowerIsBetter("process:cpu.norm", "process CPU time", "ns/op").withKind(MetricKind.COST);

    /** The share of the sent requests that the server refused, or whose connection it closed instead of responding. The client sends them again. */
    public static final Metric UNANSWERED = lowerIsBetter("requests:unanswered", "unanswered requests", FRACTION)
            .withKind(MetricKind.COST)
            .withFloor(1e-5)
            .withZeroText("none");

    /** The mean time from the send of a request to the head of its response. */
    public static final Metric FIRST_BYTE = lowerIsBetter("requests:firstByte", "time to first byte", NS);

    /** The bytes that the client's threads allocate per message. */
    public static final Metric CLIENT_ALLOCATION = cost("client:alloc.norm", "client allocation", "B/op");

    /** The bytes that the server allocates per message. */
    public static final Metric SERVER_ALLOCATION = cost("server:alloc.norm", "server allocation", "B/op");

    /** The bytes that the whole JVM allocates per operation, from JMH's {@code -prof gc}. */
    public static final Metric JVM_ALLOCATION =
            cost("gc.alloc.rate.norm", "allocation", "B/op").withAggregation(Aggregation.MEAN);

    /** The payload rate at the receiver. */
    public static final Metric GOODPUT = higherIsBetter("goodput", "goodput", MBIT);

    /** The speed of a replay, where 1 is the recorded speed. */
    public static final Metric REPLAY_SPEED = descriptive("replay:speed", "ratio");

    /** The rows that an iteration replayed, as a fraction of the trace; above 1 if the trace repeated. */
    public static final Metric REPLAY_FRACTION = fraction("replay:fraction");

    /** The resolution of a trace's timestamps. It is reported only if that turns the trace into bursts. */
    public static final Metric REPLAY_RESOLUTION = descriptive("replay:resolution", NS);

    /**
     * The queueing delay that every message in the last quarter of an iteration had, as a fraction of the iteration
     * time, unless it is constant or due to one pause. It shows an overload that buffers hide from the send rate.
     */
    public static final Metric STANDING_QUEUE = fraction("queue:standing");

    /** The fraction of the scheduled messages that an unreliable transport lost, beyond the impairment's own losses. */
    public static final Metric OVERFLOW = fraction("queue:overflow");

    /** The standing queue of a receiver that is not measured, and for which the server waits once its buffers are full. */
    public static final Metric BLOCKING_QUEUE = fraction("queue:blocking");

    /** The copies that the slow or lossy subscriber of a fan-out never got. */
    public static final Metric SUBSCRIBER_LOST = descriptive("bad:lost", "#").withAggregation(Aggregation.SUM);

    /** The runs of consecutive copies among them. */
    public static final Metric SUBSCRIBER_GAPS = descriptive("bad:gaps", "#").withAggregation(Aggregation.SUM);

    /** The name of the distribution of the latency to each of several receivers, from the intended send time. */
    public static final String RECEIVER = "receiver";

    /** The bytes on the link per payload byte. */
    public static final Metric WIRE_BYTES = lowerIsBetter("wire:perPayloadByte", "wire bytes per payload byte", "B/B");

    /** The percentiles of a latency distribution that are reported as metrics, in ascending order. */
    public static final List<String> PERCENTILES = List.of("p50", "p90", "p99", "p99.9", "p99.99", "max");

    /** The latency distributions that benchmarks write as {@code distribution:percentile}. */
    private static final List<String> DISTRIBUTIONS = List.of("response", "service", "send", "flight");

    private static final List<Metric> COMMON = Stream.concat(
                    Stream.of(
                            CLIENT_CPU,
                            SERVER_CPU,
                            CPU,
                            PROCESS_CPU,
                            UNANSWERED,
                            FIRST_BYTE,
                            CLIENT_ALLOCATION,
                            SERVER_ALLOCATION,
                            JVM_ALLOCATION,
                            WIRE_BYTES,
                            GOODPUT,
                            RETRANSMISSIONS,
                            ANSWERED_NAKS,
                            BACK_PRESSURED,
                            total("lost"),
                            total("messages:lost")),
                    Stream.concat(
                                    DISTRIBUTIONS.stream(),
                                    Stream.of(SizeClass.values()).map(SizeClass::id))
                            .flatMap(name -> PERCENTILES.stream()
                                    .map(percentileName -> percentile(name + ':' + percentileName))))
            .toList();

    /** The longest standing queue of a sustainable load, as a fraction of the iteration time. */
    public static final double MAX_STANDING_QUEUE = 0.01;

    /** The suffix of the secondary result with the highest percentile that has enough messages and episodes beyond it. */
    public static final String SUPPORTED_SUFFIX = "supported";

    private Metrics() {}

    /** Returns the declaration of a secondary result that any suite may write, or empty if there is none. */
    public static Optional<Metric> common(final String id) {
        return COMMON.stream().filter(metric -> metric.id().equals(id)).findFirst();
    }

    /** Returns whether this class declares a secondary result that Fizeau writes, and no profiler of JMH. */
    public static boolean isOwn(final String label) {
        return common(label).filter(metric -> !metric.equals(JVM_ALLOCATION)).isPresent();
    }

    /**
     * Declares a percentile of a latency distribution.
     *
     * @param id one of {@link #PERCENTILES}, optionally prefixed with the name of a distribution and a colon.
     */
    public static Metric percentile(final String id) {
        final Metric metric = lowerIsBetter(id, id, NS);
        return switch (id.substring(id.lastIndexOf(':') + 1)) {
            case "p50", "p90" -> metric;
            case "max" -> metric.withKind(MetricKind.TAIL).withAggregation(Aggregation.MAX);
            default -> tail(metric);
        };
    }

    /** Returns the percentile that an ID selects, from 50 to 100; NaN for any other metric. */
    public static double percentOf(final String id) {
        final String name = id.substring(id.lastIndexOf(':') + 1);
        if (!PERCENTILES.contains(name)) {
            return Double.NaN;
        }
        return name.equals("max") ? 100 : Double.parseDouble(name.substring(1));
    }

    /** Returns a copy of a metric that describes the tail of a distribution. */
    public static Metric tail(final Metric metric) {
        return metric.withKind(MetricKind.TAIL).withThreshold(TAIL_THRESHOLD);
    }

    /** Declares a time in nanoseconds for which lower is better. */
    public static Metric duration(final String id) {
        return lowerIsBetter(id, id, NS);
    }

    /** Declares a fraction that gets no verdict. */
    public static Metric fraction(final String id) {
        return descriptive(id, FRACTION);
    }

    /** Declares a count that is summed over forks. */
    public static Metric total(final String id) {
        return lowerIsBetter(id, id, "#").withAggregation(Aggregation.SUM);
    }

    /** Declares a number of bytes. Less than one byte per message or connection is background noise. */
    public static Metric cost(final String id, final String label, final String unit) {
        return lowerIsBetter(id, label, unit)
                .withKind(MetricKind.COST)
                .withAggregation(Aggregation.MEDIAN)
                .withFloor(1);
    }
}
