package io.fizeau.bench.suite;

import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.fork.fixture.ColdStartTrial;
import io.fizeau.core.settings.SendMode;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures how slow the first messages are: after client and server have started, after a pause, and on a new connection of the
 * warm JVMs. The results are the secondary ones that {@link ColdStartMetrics} declares. Each fork gives one value of each. The score
 * is the round-trip time afterwards, and {@code inproc} shows the floor of the harness.
 */
@State(Scope.Thread)
@Warmup(iterations = 0)
@Measurement(iterations = 1, time = 100, timeUnit = TimeUnit.MILLISECONDS)
public class ColdStartBenchmark extends TrialBenchmark<ColdStartTrial> {
    /** The transport's spec string. */
    @Param({"tcp-nio", "tcp-blocking", "aeron-udp", "aeron-ipc"})
    public String transport;

    /** The length of each message in bytes, header included. */
    @Param("32")
    public int messageBytes;

    /** The sizes of request and response, which replace {@code messageBytes}; set by --sizes. */
    @Param(Workload.NO_SIZES)
    public String workload;

    /** The content hash of the samples that fill the messages; set by --payload. */
    @Param(Workload.RANDOM_PAYLOAD)
    public String payload;

    /** The time without any message before the one that is reported as after the pause. */
    @Param(ColdStartSuite.DEFAULT_PAUSE)
    public String pause;

    /** The longest time for the messages of one connection. A block of messages that does not end within it has no value. */
    @Param(ColdStartSuite.DEFAULT_LIMIT)
    public String limit;

    /** Starts client and server, and measures their first messages. */
    @Setup(Level.Trial)
    public void open() {
        trial = ColdStartTrial.open(
                settings(transport, SendMode.EACH, messageBytes).withWorkload(Workload.ofParams(workload, payload)),
                ColdStartSuite.PAUSE.parse(pause),
                ColdStartSuite.LIMIT.parse(limit));
    }

    /** Makes one round trip on the last connection, and returns its sequence number. */
    @Benchmark
    @BenchmarkMode(Mode.AverageTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long first() {
        return trial.roundTrip();
    }
}
