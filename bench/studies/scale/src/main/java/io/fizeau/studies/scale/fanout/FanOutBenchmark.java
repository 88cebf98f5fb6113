package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.suite.TrialBenchmark;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.SendMode;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Measures how long a published message takes to reach the last of many subscribers, and how one slow subscriber
 * affects the others.
 *
 * <p>The publisher follows a schedule, and latency counts from the intended send time. The score is the achieved send
 * rate. The secondary result {@code response} is the latency to the last subscriber, and {@code receiver} the latency
 * to each one; both exclude the slow subscriber. The baseline of a row with a slow subscriber is the same row without
 * one.
 */
@State(Scope.Thread)
public class FanOutBenchmark extends TrialBenchmark<FanOutTrial> {
    /** The transport's spec string. */
    @Param({"tcp-nio", "aeron-udp", "aeron-ipc"})
    public String transport;

    /** The length of each message in bytes, header included. Short messages take long to fill a buffer. */
    @Param("1024")
    public int messageBytes;

    /** The published messages per second, such as 10000, 10k or 1M. */
    @Param("5k")
    public String rate;

    /** The arrival process: constant, poisson or burst:N. */
    @Param("constant")
    public String arrivals;

    /** The number of subscribers, excluding the slow one. Each has its own connection. */
    @Param("8")
    public int subscribers;

    /**
     * The messages per second that one additional subscriber can consume, or none. The server waits while that subscriber is
     * back-pressured; with RATE:drop, it drops the subscriber's copy instead.
     */
    @Param("none")
    public String slowSubscriber;

    /** The latency above which a message is late, and the maximum time that an iteration waits for outstanding copies. */
    @Param("1s")
    public String deadline;

    /** The seed for random inter-arrival times. */
    @Param("42")
    public long seed;

    /**
     * Opens client and server, and verifies the full payload of a few messages.
     *
     * @param params provides the iteration time.
     */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        trial = FanOutTrial.open(
                settings(FanOutParams.specFor(transport, Transports.installed()), SendMode.EACH, messageBytes),
                new FanOutParams(
                        OpenLoopParams.parse(rate, arrivals, 1, "auto", deadline, seed),
                        subscribers,
                        SlowSubscription.parse(slowSubscriber)),
                OpenLoopParams.maxIterationSeconds(params));
    }

    /** Tells the trial whether the iteration is a warm-up. */
    @Setup(Level.Iteration)
    public void selectPhase(final IterationParams params) {
        trial.setMeasuring(params.getType() == IterationType.MEASUREMENT);
    }

    /** Publishes one message at its intended send time, and returns its sequence number. */
    @Benchmark
    public long published() {
        return trial.publish();
    }
}
