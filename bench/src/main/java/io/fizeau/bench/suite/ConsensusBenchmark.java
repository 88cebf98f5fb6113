package io.fizeau.bench.suite;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.fork.fixture.ClosedLoopTrial;
import io.fizeau.bench.fork.fixture.StreamTrial;
import io.fizeau.bench.fork.fixture.Trial;
import io.fizeau.core.settings.SendMode;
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

/**
 * Measures the cost of consensus. The server is a cluster that responds once a quorum has replicated the message.
 *
 * <p>It uses the same loops as {@link RoundTripBenchmark} and {@link ThroughputBenchmark}. The baseline is the same
 * transport without a cluster; {@code fizeau run} measures both in each round. {@code +copies} reproduces a cluster's
 * message flow without its protocol.
 */
public class ConsensusBenchmark extends BaseBenchmark {
    private static final int BATCH_SIZE = 100;

    /**
     * The parameters shared by both benchmarks.
     *
     * @param <T> the trial type.
     */
    @State(Scope.Thread)
    public abstract static class ConsensusBenchmarkState<T extends Trial> extends TrialBenchmark<T> {
        /** The transport's spec string, with the protocol as a layer. */
        @Param({"tcp-nio+raft", "tcp-nio+multi-paxos", "tcp-nio+microraft", "tcp-nio+copies", "aeron-udp+raft"})
        public String transport;

        /** The length of each command in bytes, header included. */
        @Param("256")
        public int messageBytes;
    }

    /** The state for one command in flight. */
    @State(Scope.Thread)
    public static class CommitLatencyState extends ConsensusBenchmarkState<ClosedLoopTrial> {
        /** Opens client and cluster, and verifies the full payload of a few messages. */
        @Setup(Level.Trial)
        public void open() {
            trial = ClosedLoopTrial.open(settings(transport, SendMode.EACH, messageBytes));
        }
    }

    /** The state for as many commands in flight as the cluster accepts, or 32 over an impaired link. */
    @State(Scope.Thread)
    public static class CommitThroughputState extends ConsensusBenchmarkState<StreamTrial> {
        /** An emulated link forwards tens of thousands of packets per second, and each command needs several. */
        private static final int MAX_IN_FLIGHT_OVER_LINK = 32;

        /** Opens client and cluster, and verifies the full payload of a few messages. */
        @Setup(Level.Trial)
        public void open() {
            trial = StreamTrial.open(settings(transport, SendMode.BATCHED, messageBytes));
            if (BenchProperties.read().linkSocket().isPresent()) {
                trial.stream().limitWindow(MAX_IN_FLIGHT_OVER_LINK);
            }
        }
    }

    /**
     * Measures one commit, from the client's send to the response. The secondary result {@code service} covers every
     * commit.
     *
     * @return the sequence number.
     */
    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long commit(final CommitLatencyState state) {
        return state.trial.loop().recordedRoundTrip();
    }

    /** Sends commands until another batch has been applied. Returns the number applied in this iteration. */
    @Benchmark
    @OperationsPerInvocation(BATCH_SIZE)
    public long commits(final CommitThroughputState state, final ThroughputCounters counters) {
        counters.trial = state.trial;
        return state.trial.stream().advance(BATCH_SIZE);
    }
}
