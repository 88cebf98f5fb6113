package io.fizeau.bench.suite;

import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.fork.fixture.ThroughputTrial;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.SendMode;
import java.util.Locale;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Measures the maximum one-way throughput.
 *
 * <p>The server counts messages and reports them through cumulative credits, so lost messages do not count.
 *
 * <p>Over a link or a network, the secondary results also have the goodput, the bytes on the wire and the models of TCP
 * ({@link io.fizeau.bench.fork.fixture.NetworkStreamTrial}).
 */
@State(Scope.Thread)
public class ThroughputBenchmark extends TrialBenchmark<ThroughputTrial> {
    /** The most messages per invocation; see {@link Suite#operationsPerInvocation}. */
    static final int BATCH_SIZE = 1_000;

    /** The transport's spec string. */
    @Param({"tcp-blocking", "tcp-nio", "aeron-udp", "aeron-ipc", "inproc"})
    public String transport;

    /** The length of each message in bytes, header included. */
    @Param({"32", "256", "1024"})
    public int messageBytes;

    /** The content hash of the samples that fill the messages; set by --payload. */
    @Param(Workload.RANDOM_PAYLOAD)
    public String payload;

    /** The send mode: each or batched. The option of that name in a spec takes precedence. */
    @Param({"each", "batched"})
    public String sends;

    private int batchSize;

    /** Opens client and server, and verifies the full payload of a few messages. */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        final String mode =
                TransportSpec.parse(transport).transport().options().getOrDefault(CommonOptions.SENDS.name(), sends);
        trial = ThroughputTrial.of(settings(transport, SendMode.valueOf(mode.toUpperCase(Locale.ROOT)), messageBytes)
                .withWorkload(Workload.ofParams(Workload.NO_SIZES, payload)));
        batchSize = params.getOpsPerInvocation();
    }

    /** Sends until another batch is acknowledged. Returns the number received in this iteration. */
    @Benchmark
    @OperationsPerInvocation(BATCH_SIZE)
    public long oneWay(final ThroughputCounters counters) {
        counters.trial = trial;
        return trial.advance(batchSize);
    }
}
