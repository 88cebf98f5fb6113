package io.fizeau.studies.consensus;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Measures the latency and the throughput of commits in a cluster of processes. The leader responds to a write once a quorum
 * has logged it. The secondary result {@code service} covers every commit.
 */
@State(Scope.Thread)
public class ConsensusBenchmark extends ClusterBenchmark {
    private static final int BATCH_SIZE = 16;

    /** The minimum time without a leader after which a follower starts an election. */
    @Param("1s")
    public String electionTimeout;

    /** The durability of each node's log file: off, on, or an injected fsync time such as 20ms. */
    @Param("off")
    public String fsync;

    private CommitLoad load;

    /** Starts the nodes and the client. */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        load = new CommitLoad(ClusterParams.setup(ClusterParams.of(params)), messageBytes);
    }

    /** Resets the latencies. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        load.beginIteration();
    }

    /** Publishes the latencies. Fails unless every acknowledged write was applied exactly once. */
    @TearDown(Level.Iteration)
    public void endIteration() {
        load.endIteration();
    }

    /** Stops the client and the nodes. */
    @TearDown(Level.Trial)
    public void close() {
        load.close();
    }

    /** Measures one commit, from the client's send to the response. */
    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long commit() {
        return load.commit();
    }

    /** Keeps 128 commands in flight, or 32 over an emulated link, until another batch has been committed. */
    @Benchmark
    @OperationsPerInvocation(BATCH_SIZE)
    public long commits() {
        return load.commitPipelined(BATCH_SIZE);
    }
}
