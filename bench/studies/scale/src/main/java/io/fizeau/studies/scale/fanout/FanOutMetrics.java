package io.fizeau.studies.scale.fanout;

import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricKind;
import io.fizeau.results.suite.Metrics;

/** The metrics that a fan-out reports in addition to those of an open loop. Those of a {@link BadSubscriberReport} start with BAD. */
final class FanOutMetrics {
    /** The copies that did not reach a healthy subscriber. */
    static final Metric MISSING_COPIES = Metrics.total("fanout:missingCopies");

    static final Metric DELIVERY_RATE = Metric.higherIsBetter("fanout:delivered", "delivery rate", "1/s");

    /** 1 if the publishing thread polls several subscribers. */
    static final Metric SHARED_THREAD = Metrics.total("fanout:sharedThread");

    static final Metric SENDER_CPU =
            Metric.lowerIsBetter("sender:cpu.norm", "sender CPU time", "ns/op").withKind(MetricKind.COST);
    static final Metric SENDER_BYTES =
            Metric.lowerIsBetter("sender:bytes.norm", "sender bytes", "B/op").withKind(MetricKind.COST);

    static final Metric RECOVERY_TIME =
            Metric.lowerIsBetter("recovery:time", "recovery time", "ns").withKind(MetricKind.COST);
    static final Metric LOSSES = count("recovery:losses");
    static final Metric NAKS_PER_LOSS = Metric.descriptive("recovery:naks", "ratio");
    static final Metric RETRANSMISSIONS_PER_LOSS = Metric.descriptive("recovery:retransmissions", "ratio");

    static final Metric BAD_RATE = Metric.descriptive("bad:rate", "1/s");
    static final Metric BAD_BACKLOG = count("bad:backlog");
    static final Metric BAD_LOST = Metrics.SUBSCRIBER_LOST;
    static final Metric BAD_GAPS = Metrics.SUBSCRIBER_GAPS;
    static final Metric BAD_DISCONNECTS = count("bad:disconnects");
    static final Metric BAD_SILENCE = Metric.descriptive("bad:maxSilence", "ns").withAggregation(Aggregation.MAX);

    private FanOutMetrics() {}

    /** Declares a sum over the forks. It grows with their number and duration, so it has no verdict. */
    private static Metric count(final String id) {
        return Metric.descriptive(id, "#").withAggregation(Aggregation.SUM);
    }
}
