package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.fixture.TracedOpenLoopTrial;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.core.settings.SendMode;
import io.fizeau.transports.consensus.NodeFault;
import io.fizeau.transports.consensus.NodeFaultKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.AggregationPolicy;

/**
 * Measures the client-visible impact of a cluster node failure.
 *
 * <p>An open loop sends commands. Every 800 ms, one node fails for 400 ms. The secondary results are medians over an
 * iteration's faults: {@code failover:detection} is the time from the fault until another node starts an election,
 * {@code failover:election} the time from then until that node is leader, and {@code failover:commit} the time from
 * then until its first commit. {@code failover:gap} is the maximum time between two responses, which is all that the
 * client observes.
 *
 * <p>The cluster runs in the fork, which injects the faults, so this benchmark has no {@code server} parameter.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 1)
@Measurement(iterations = 1, time = 5)
public class FailoverBenchmark extends PinnedBenchmark {
    private static final Duration FAULT_DURATION = Duration.ofMillis(400);
    private static final long FAULT_INTERVAL_NS = 2 * FAULT_DURATION.toNanos();

    /** The transport's spec string, with the protocol as a layer. */
    @Param({"tcp-nio+raft?electionTimeout=100ms", "tcp-nio+multi-paxos?electionTimeout=100ms"})
    public String transport;

    /** The type of fault and the node that it affects. */
    @Param({"leader-stops", "leader-partitioned", "leader-slow", "follower-stops", "follower-slow"})
    public String fault;

    /** The length of each command in bytes, header included. */
    @Param("256")
    public int messageBytes;

    /** The command rate per second, such as 500 or 1k. */
    @Param("1k")
    public String rate;

    private final List<NodeFault> faults = new ArrayList<>();
    private TracedOpenLoopTrial trial;
    private NodeFaultKind faultKind;
    private long nextFaultNs;

    /**
     * Opens client and cluster, and verifies the full payload of a few messages.
     *
     * @param params provides the iteration time, which is used to preallocate buffers.
     */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        faultKind = NodeFaultKind.parse(fault);
        trial = TracedOpenLoopTrial.open(
                new TrialSettings(transport, SendMode.EACH, messageBytes, TrialSettings.THREAD, clientCpu, serverCpu),
                OpenLoopParams.parse(rate, "constant", 1, "auto", "10s", 0),
                OpenLoopParams.maxIterationSeconds(params));
    }

    /** Schedules the first fault. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        faults.clear();
        trial.beginIteration();
        nextFaultNs = System.nanoTime() + FAULT_INTERVAL_NS / 4;
    }

    /** Stops the client and the cluster. */
    @TearDown(Level.Trial)
    public void close() {
        trial.close();
    }

    /** Reports the failover times of the iteration. */
    @TearDown(Level.Iteration)
    public void endIteration() {
        final long[] responseTimestampsNs = trial.finish();
        final double maxGapNs = faults.stream()
                .mapToDouble(nodeFault -> gapNs(responseTimestampsNs, nodeFault))
                .max()
                .orElse(Double.NaN);
        trial.publish(metrics -> metrics.with(List.of(
                medianMetric("detection", NodeFault::detectionNs),
                medianMetric("election", NodeFault::electionNs),
                medianMetric("commit", NodeFault::commitNs),
                medianMetric("gap", nodeFault -> OptionalLong.of(gapNs(responseTimestampsNs, nodeFault))),
                new SecondaryMetric("failover:maxGap", maxGapNs, "ns", AggregationPolicy.MAX))));
    }

    private SecondaryMetric medianMetric(final String name, final Function<NodeFault, OptionalLong> timeOfFault) {
        final double[] sortedTimesNs = faults.stream()
                .flatMapToLong(nodeFault -> timeOfFault.apply(nodeFault).stream())
                .sorted()
                .asDoubleStream()
                .toArray();
        return SecondaryMetric.mean(
                "failover:" + name,
                sortedTimesNs.length == 0 ? Double.NaN : sortedTimesNs[sortedTimesNs.length / 2],
                "ns");
    }

    /**
     * Returns the longest gap between responses that overlaps the fault. The gap is not stall-corrected, because
     * election timers also run during host stalls.
     */
    private static long gapNs(final long[] responseTimestampsNs, final NodeFault nodeFault) {
        long maxGapNs = 0;
        for (int i = 1;
                i < responseTimestampsNs.length
                        && responseTimestampsNs[i - 1] < nodeFault.interval().endNs();
                i++) {
            if (responseTimestampsNs[i] > nodeFault.interval().startNs()) {
                maxGapNs = Math.max(maxGapNs, responseTimestampsNs[i] - responseTimestampsNs[i - 1]);
            }
        }
        return maxGapNs;
    }

    /**
     * Injects a fault if one is scheduled, then sends one command at its intended send time. Returns its sequence
     * number.
     */
    @Benchmark
    public long streamed() {
        if (System.nanoTime() - nextFaultNs >= 0) {
            nextFaultNs += FAULT_INTERVAL_NS;
            faults.add(NodeFault.begin(faultKind, FAULT_DURATION));
        }
        return trial.loop().sendNext();
    }
}
