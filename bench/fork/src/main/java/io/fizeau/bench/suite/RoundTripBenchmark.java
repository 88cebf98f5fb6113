package io.fizeau.bench.suite;

import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.fork.fixture.ClosedLoopTrial;
import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.load.ClosedLoop;
import io.fizeau.bench.protocol.WorkerPool;
import io.fizeau.core.settings.SendMode;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures the round-trip time with one message in flight.
 *
 * <p>As a closed loop, it suffers from coordinated omission and does not show latency under load. {@code inproc}
 * shows the overhead of the harness itself.
 *
 * <p>Over a link with random loss, no later packet reveals a loss, so recovery depends on the RTO. An iteration then goes on
 * until enough separate losses lie beyond its p99.
 */
@State(Scope.Thread)
public class RoundTripBenchmark extends TrialBenchmark<ClosedLoopTrial> {
    /** The transport's spec string. */
    @Param({"tcp-blocking", "tcp-nio", "aeron-udp", "aeron-ipc", "inproc"})
    public String transport;

    /** The length of each message in bytes, header included. */
    @Param({"32", "256", "1024"})
    public int messageBytes;

    /** A size distribution, which replaces {@code messageBytes}; set by --sizes. */
    @Param(Workload.NO_SIZES)
    public String workload;

    /** The content hash of the samples that fill the messages; set by --payload. */
    @Param(Workload.RANDOM_PAYLOAD)
    public String payload;

    /** The server's service time: none, constant:1ms, exponential:1ms or stall:200ms/1200ms; sleep:5ms blocks its thread. */
    @Param("none")
    public String service;

    /** The threads of the pool that runs the server's handler; 0 runs it on the thread that delivers the message. */
    @Param(WorkerPool.NONE)
    public int workers;

    /** The maximum extension of an iteration that has not yet seen enough of a link's random losses. */
    @Param(IterationExtension.DEFAULT_LIMIT)
    public String maxExtension;

    private ClosedLoop loop;

    /** Opens client and server, and verifies the full payload of a few messages. */
    @Setup(Level.Trial)
    public void open() {
        trial = ClosedLoopTrial.open(settings(transport, SendMode.EACH, messageBytes)
                .withHandler(service, workers)
                .withWorkload(Workload.ofParams(workload, payload)));
        loop = trial.loop();
    }

    @Override
    public void endIteration() {
        trial.extendForLosses(maxExtension);
        super.endIteration();
    }

    /**
     * Times one round trip and returns its sequence number. JMH times only a sample of the round trips; the secondary
     * result {@code service} covers all of them.
     */
    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long closed() {
        return loop.recordedRoundTrip();
    }
}
