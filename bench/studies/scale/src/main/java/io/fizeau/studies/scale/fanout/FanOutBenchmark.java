package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.recovery.LossPattern;
import io.fizeau.bench.suite.TrialBenchmark;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.SendMode;
import java.util.stream.Collectors;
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
 * Measures how long a published message takes to reach the last of many subscribers, and how one slow or lossy subscriber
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
    @Param({"tcp-nio", "aeron-udp", "aeron-udp?group=mdc", "aeron-udp?group=multicast"})
    public String transport;

    /** The length of each message in bytes, header included. Short messages take long to fill a buffer. */
    @Param("1024")
    public int messageBytes;

    /** The published messages per second, such as 10000, 10k or 1M. */
    @Param("2k")
    public String rate;

    /** The arrival process: constant, poisson or burst:N. */
    @Param("constant")
    public String arrivals;

    /** The number of healthy subscribers. Each has its own socket. */
    @Param("8")
    public int subscribers;

    /**
     * The messages per second that one additional subscriber can consume, or none. The server waits while that subscriber is
     * back-pressured; with RATE:drop, it drops the subscriber's copy instead.
     */
    @Param("none")
    public String slowSubscriber;

    /** The path that --impair and pattern apply to: shared (the server's), each (every subscriber's), or one (an additional subscriber's). */
    @Param("shared")
    public String impaired;

    /** The loss to plant after each measured iteration: none, gap, burst, tail or reorder, as in the suite recovery. */
    @Param("none")
    public String pattern;

    /** The number of packets that a burst or a tail loses, or that overtake a reordered one. */
    @Param(LossPattern.AUTO)
    public String packets;

    /** Whether the subscribers of aeron-udp share one media driver, as on one host. Otherwise each has its own. */
    @Param("false")
    public boolean sharedDriver;

    /** The latency above which a message is late, and the maximum time that an iteration waits for outstanding copies. */
    @Param("1s")
    public String deadline;

    /** The seed for random inter-arrival times. */
    @Param("42")
    public long seed;

    /**
     * Opens client and server, and verifies the full payload of a few messages.
     *
     * @param params provides the parameters and the iteration time.
     */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        final FanOutParams fanOut = FanOutParams.of(
                params.getParamsKeys().stream().collect(Collectors.toMap(name -> name, params::getParam)));
        trial = FanOutTrial.open(
                settings(fanOut.specFor(transport, Transports.installed()), SendMode.EACH, messageBytes),
                fanOut,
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
