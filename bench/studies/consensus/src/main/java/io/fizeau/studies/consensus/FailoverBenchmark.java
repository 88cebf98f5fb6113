package io.fizeau.studies.consensus;

import java.util.Map;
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
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Measures what a client sees when a node of a cluster crashes, stops or is partitioned. An open loop sends reads and writes.
 * Each operation of a measurement iteration is one fault and the recovery from it, so the results are the secondary ones:
 * see {@link ClusterMetrics}. Every iteration ends with a linearizability check of the history, which includes the
 * reads of a second client from the deposed leader.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 1)
@Measurement(iterations = 1, time = 5)
public class FailoverBenchmark extends ClusterBenchmark {
    /** The minimum time without a leader after which a follower starts an election. */
    @Param("200ms")
    public String electionTimeout;

    /** The durability of each node's log file: off, on, or an injected fsync time such as 20ms. */
    @Param("on")
    public String fsync;

    /** The idle strategy of the client and the nodes. Sleeping leaves the CPUs to a node that restarts. */
    @Param("sleep")
    public String idle;

    /**
     * The fault: leader-killed, leader-paused, follower-killed, majority-killed or disks-full; or one of the partitions
     * leader-isolated, leader-inbound-cut, follower-inbound-cut and partial-partition.
     */
    @Param({"leader-killed", "leader-paused"})
    public String fault;

    /** The duration of a fault, or auto for seven election timeouts. */
    @Param("auto")
    public String faultTime;

    /** The command rate per second, such as 500 or 1k. */
    @Param("1k")
    public String rate;

    private FailoverLoad load;
    private boolean isWarmUp;

    /** Starts the nodes and the client. */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        final Map<String, String> values = paramValues(params);
        load = new FailoverLoad(ClusterParams.setup(values), ClusterParams.faultPlan(values), messageBytes);
    }

    /** Restarts the schedule. */
    @Setup(Level.Iteration)
    public void beginIteration(final IterationParams params) {
        isWarmUp = params.getType() == IterationType.WARMUP;
        load.beginIteration();
    }

    /** Publishes the metrics. Fails if the history is not linearizable. */
    @TearDown(Level.Iteration)
    public void endIteration() {
        load.endIteration();
    }

    /** Stops the client and the nodes. */
    @TearDown(Level.Trial)
    public void close() {
        load.close();
    }

    /** Runs the load through one fault, or briefly without a fault during the warm-up. */
    @Benchmark
    public void recover() {
        if (isWarmUp) {
            load.warmUp();
        } else {
            load.runFault();
        }
    }
}
