package io.fizeau.studies.consensus;

import java.util.Optional;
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
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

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

    /** The idle strategy of the client and the nodes: auto, sleep, backoff, yield, or spin if every thread has a CPU. */
    @Param(ClusterIdle.AUTO)
    public String idle;

    /** The ID of the leader, from 0. On unequal links, the commit latency depends on it. */
    @Param("0")
    public String leader;

    private CommitLoad load;
    private Optional<Integer> window = Optional.empty();

    /** The parameter of pipelined commits. */
    @State(Scope.Thread)
    public static class PipelineState {
        /** The commands that the client keeps in flight, 1 to 128. */
        @Param("128")
        public int window;
    }

    /** Starts the nodes and the client. */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        window = ClusterParams.window(paramValues(params));
        load = CommitLoad.open(ClusterParams.setup(paramValues(params)), messageBytes, window);
    }

    /** Resets the latencies. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        load.beginIteration();
        // Over a link, responses come in bursts. Starting where an iteration ends, in a burst, keeps the rate unbiased.
        window.ifPresent(size -> load.commitPipelined(size, BATCH_SIZE));
    }

    /** Publishes the latencies. Fails unless every acknowledged write was applied exactly once. */
    @TearDown(Level.Iteration)
    public void endIteration(final IterationParams iteration) {
        load.endIteration(window.filter(size -> iteration.getType() == IterationType.MEASUREMENT));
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

    /** Keeps the window full until another batch has been committed. */
    @Benchmark
    @OperationsPerInvocation(BATCH_SIZE)
    public long commits(final PipelineState state) {
        return load.commitPipelined(state.window, BATCH_SIZE);
    }
}
