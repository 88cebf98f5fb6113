package io.fizeau.bench.suite;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.fork.fixture.Trial;
import io.fizeau.bench.fork.fixture.Trial.ClosedTrial;
import io.fizeau.bench.fork.fixture.Trial.StreamTrial;
import io.fizeau.core.settings.Sends;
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
 * What does agreement cost? The server is a group, and answers a message when a majority of its members holds it.
 *
 * <p>The loops are those of {@link RoundTripBenchmark} and {@link ThroughputBenchmark}. The baseline is the same transport without a group:
 * {@code fizeau run} measures both in each round. {@code +copies} sends the messages of a group without its protocol.
 */
public class ConsensusBenchmark extends BaseBenchmark {
    private static final int BATCH = 100;

    /**
     * The parameters of both loops.
     *
     * @param <T> the kind of trial.
     */
    @State(Scope.Thread)
    public abstract static class GroupEnds<T extends Trial> extends BaseBenchmark.TrialEnds<T> {
        /** The transport's spec string, with the protocol as a layer. */
        @Param({"tcp-nio+raft", "tcp-nio+multi-paxos", "tcp-nio+microraft", "tcp-nio+copies", "aeron-udp+raft"})
        public String transport;

        /** The length of each command in bytes, header included. */
        @Param("256")
        public int messageBytes;
    }

    /** One command under way. */
    @State(Scope.Thread)
    public static class OneCommand extends GroupEnds<ClosedTrial> {
        /** Opens both ends, and checks every byte of some messages. */
        @Setup(Level.Trial)
        public void open() {
            trial = ClosedTrial.open(settings(transport, Sends.EACH, messageBytes));
        }
    }

    /** As many commands as the group takes; over a bad link 32 at a time. */
    @State(Scope.Thread)
    public static class ManyCommands extends GroupEnds<StreamTrial> {
        /** A bad link carries some ten thousand packets per second, and a command takes several. */
        private static final int MOST_OVER_LINK = 32;

        /** Opens both ends, and checks every byte of some messages. */
        @Setup(Level.Trial)
        public void open() {
            trial = StreamTrial.open(settings(transport, Sends.GATHERED, messageBytes));
            if (BenchProperties.read().link().isPresent()) {
                trial.stream().limitWindow(MOST_OVER_LINK);
            }
        }
    }

    /**
     * One commit, from the client's send to the answer; the secondary rows {@code service} are of all.
     *
     * @return the message's sequence.
     */
    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long commit(final OneCommand ends) {
        return ends.trial.loop().recordedRoundTrip();
    }

    /**
     * Commits until so many more are executed.
     *
     * @param fates gets what else became of them.
     * @return how many were executed in this iteration.
     */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public long commits(final ManyCommands ends, final ThroughputBenchmark.Fates fates) {
        fates.trial = ends.trial;
        return ends.trial.stream().advance(BATCH);
    }
}
