package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.OpenLoopTrial;
import io.fizeau.bench.fork.fixture.Trial.TracedTrial;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.jmh.Figure;
import io.fizeau.core.settings.Sends;
import io.fizeau.transports.consensus.MemberFault;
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
 * What does a client notice when a member of a group fails?
 *
 * <p>Commands go to the group on a schedule. Every 800 ms, one member fails for 400 ms. Secondary rows, the median over the failures of an
 * iteration: {@code failover:detection}, from the failure until another member wants to lead; {@code failover:election}, from then until it
 * leads; {@code failover:commit}, from then until it has committed a command. And {@code failover:gap}, the longest time between two answers,
 * which is all that the client sees.
 *
 * <p>The cluster runs in the fork, which injects the faults. So this benchmark has no {@code server} parameter.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 1)
@Measurement(iterations = 1, time = 5)
public class FailoverBenchmark extends BaseBenchmark.Pinned {
    private static final Duration LASTS = Duration.ofMillis(400);
    private static final long EVERY_NS = 2 * LASTS.toNanos();

    /** The transport's spec string, with the protocol as a layer. */
    @Param({"tcp-nio+raft?timeout=100ms", "tcp-nio+multi-paxos?timeout=100ms"})
    public String transport;

    /** What happens, and to which member. */
    @Param({"leader-stops", "leader-cut-off", "leader-slow", "follower-stops", "follower-slow"})
    public String fault;

    /** The length of each command in bytes, header included. */
    @Param("256")
    public int messageBytes;

    /** Commands a second: 500, 1k. */
    @Param("1k")
    public String rate;

    private final List<MemberFault> faults = new ArrayList<>();
    private TracedTrial trial;
    private MemberFault.Kind kind;
    private long nextNs;

    /**
     * Opens the client and the group, and checks every byte of some messages.
     *
     * @param params says how long iterations are, so that room is made before them.
     */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        kind = MemberFault.Kind.parse(fault);
        trial = TracedTrial.open(
                new TrialSettings(transport, Sends.EACH, messageBytes, TrialSettings.THREAD, clientCpu, serverCpu),
                OpenLoopTrial.parse(rate, "constant", 1, "auto", "10s", 0),
                OpenLoopTrial.longestIterationSeconds(params));
    }

    /** Schedules the first fault. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        faults.clear();
        trial.beginIteration();
        nextNs = System.nanoTime() + EVERY_NS / 4;
    }

    /** Stops the client and the cluster. */
    @TearDown(Level.Trial)
    public void close() {
        trial.close();
    }

    /** Reports the failover times of the iteration. */
    @TearDown(Level.Iteration)
    public void endIteration() {
        final long[] answersNs = trial.finish();
        final double longestNs = faults.stream()
                .mapToDouble(failed -> gapNs(answersNs, failed))
                .max()
                .orElse(Double.NaN);
        trial.leave(figures -> figures.with(List.of(
                median("detection", MemberFault::detectionNs),
                median("election", MemberFault::electionNs),
                median("commit", MemberFault::commitNs),
                median("gap", failed -> OptionalLong.of(gapNs(answersNs, failed))),
                new Figure("failover:longest", longestNs, "ns", AggregationPolicy.MAX))));
    }

    private Figure median(final String name, final Function<MemberFault, OptionalLong> time) {
        final double[] sorted = faults.stream()
                .flatMapToLong(failed -> time.apply(failed).stream())
                .sorted()
                .asDoubleStream()
                .toArray();
        return Figure.mean("failover:" + name, sorted.length == 0 ? Double.NaN : sorted[sorted.length / 2], "ns");
    }

    /** Returns the longest raw gap between responses that overlaps the fault. Election timers also run during host stalls. */
    private static long gapNs(final long[] answersNs, final MemberFault failed) {
        long longestNs = 0;
        for (int i = 1; i < answersNs.length && answersNs[i - 1] < failed.time().endsNs(); i++) {
            if (answersNs[i] > failed.time().beganNs()) {
                longestNs = Math.max(longestNs, answersNs[i] - answersNs[i - 1]);
            }
        }
        return longestNs;
    }

    /**
     * One command: waits until it is due, and sends it. Now and then a member fails first.
     *
     * @return its sequence.
     */
    @Benchmark
    public long streamed() {
        if (System.nanoTime() - nextNs >= 0) {
            nextNs += EVERY_NS;
            faults.add(MemberFault.begin(kind, LASTS));
        }
        return trial.loop().sendNext();
    }
}
