package io.fizeau.bench.suite;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.fork.fixture.BackgroundTraffic;
import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.fixture.OpenLoopTrial;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.fork.load.OpenLoop;
import io.fizeau.bench.protocol.WorkerPool;
import io.fizeau.core.settings.SendMode;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Measures latency at a given load from the intended send time, which avoids coordinated omission.
 *
 * <p>The send schedule is independent of responses, and the server echoes each message. The score is the achieved rate.
 * {@link io.fizeau.bench.jmh.LatencyProfiler} reports latencies and message outcomes as secondary results. The
 * baselines are {@code inproc} and the closed loop of {@link RoundTripBenchmark}, which shows how much coordinated
 * omission hides.
 *
 * <p>Over a link with random loss, latency includes head-of-line blocking and the effects of congestion control. An iteration
 * then goes on until enough separate losses lie beyond its p99.
 */
@State(Scope.Thread)
public class OpenLoopBenchmark extends TrialBenchmark<OpenLoopTrial> {
    private static final int VERIFIED_MESSAGES = 200;

    /** The transport's spec string. */
    @Param({"tcp-blocking", "tcp-nio", "aeron-udp", "aeron-ipc", "inproc"})
    public String transport;

    /** The length of each message in bytes, header included. */
    @Param({"32", "256", "1024"})
    public int messageBytes;

    /** A size distribution or a trace, which replaces {@code messageBytes}; set by --sizes or --replay. */
    @Param(Workload.NO_SIZES)
    public String workload;

    /** The content hash of the samples that fill the messages; set by --payload. */
    @Param(Workload.RANDOM_PAYLOAD)
    public String payload;

    /** The offered rate per second over all connections, such as 10000, 10k or 1M; or steps that repeat, such as 1k/9s;4k/1s. */
    @Param("10k")
    public String rate;

    /** The arrival process: constant, poisson or burst:N. */
    @Param("constant")
    public String arrivals;

    /** The number of connections, used in turn, or at random by Poisson arrivals; or per-size, for one connection for each size class. */
    @Param("1")
    public String connections;

    /** The other traffic on the emulated link: none, or cubic for a bulk TCP flow towards the server. */
    @Param(BackgroundTraffic.NONE)
    public String background;

    /**
     * The number of client threads: 1 (the sender polls between sends), 2 (a separate receiver thread), or auto (by
     * transport).
     */
    @Param("auto")
    public String clientThreads;

    /**
     * The latency above which a message is late, and the maximum time that an iteration waits for outstanding responses.
     */
    @Param("1s")
    public String deadline;

    /** The server's service time: none, constant:1ms, exponential:1ms or stall:200ms/1200ms; sleep:5ms blocks its thread. */
    @Param("none")
    public String service;

    /** The threads of the pool that runs the server's handler; 0 runs it on the thread that delivers the message. */
    @Param(WorkerPool.NONE)
    public int workers;

    /** The seed for random inter-arrival times. */
    @Param("42")
    public long seed;

    /** The maximum extension of an iteration that has not yet seen enough of a link's random losses. */
    @Param(IterationExtension.DEFAULT_LIMIT)
    public String maxExtension;

    private OpenLoop loop;
    private int remainingWarmUpIterations; // written by open and endIteration

    /**
     * Opens client and server, and verifies the full payload of a few messages.
     *
     * @param params provides the iteration time, which is used to preallocate buffers.
     */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        // A few close arrivals of large messages make the tail. One sample in all rounds would hide its variance.
        final int round = BenchProperties.round();
        final Workload messages = Workload.ofParams(workload, payload).inRound(round);
        final OpenLoopParams openLoopParams = OpenLoopParams.parse(
                        rate, arrivals, 1, clientThreads, deadline, seed + round)
                .withConnections(connections, messages);
        final TrialSettings settings = settings(openLoopParams.specFor(transport), SendMode.EACH, messageBytes)
                .withHandler(service, workers)
                .withWorkload(messages);
        trial = OpenLoopTrial.open(
                settings,
                openLoopParams,
                OpenLoopParams.maxIterationSeconds(params)
                        + (settings.path().hasRandomLoss()
                                ? IterationExtension.limit(maxExtension).toSeconds()
                                : 0),
                VERIFIED_MESSAGES);
        if (BackgroundTraffic.isSelected(Map.of(BackgroundTraffic.PARAM, background))) {
            trial.startBackgroundTraffic();
        }
        trial.setMeasurementTime(params.getMeasurement().getTime().convertTo(TimeUnit.NANOSECONDS));
        loop = trial.loop();
        remainingWarmUpIterations = params.getWarmup().getCount();
    }

    @Override
    public void endIteration() {
        if (--remainingWarmUpIterations == 0) {
            trial.extend(BenchProperties.windowOffset());
        }
        trial.extendForLosses(maxExtension);
        super.endIteration();
    }

    /** Sends one message at its intended send time and returns its sequence number. */
    @Benchmark
    public long offered() {
        return loop.sendNext();
    }
}
