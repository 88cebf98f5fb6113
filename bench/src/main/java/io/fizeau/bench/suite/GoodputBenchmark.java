package io.fizeau.bench.suite;

import io.fizeau.bench.fork.counters.ProtocolCounts;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.ModelMetrics;
import io.fizeau.bench.fork.load.PhaseCounts;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures goodput and wire overhead over an impaired link.
 *
 * <p>The client sends one-way as fast as the transport accepts messages, and the server counts them. The score is in
 * msg/s. {@code goodput} is the payload rate in Mbit/s by the server's clock, without the warm-up.
 * {@code wire:perPayloadByte} is the number of bytes on the link's device per payload byte, in both directions and
 * including all headers. {@code goodput:retransmissions} counts all retransmissions, and {@code goodput:spurious} the
 * spurious ones. The baseline is the same row with {@code loss} 0; the {@code model:} results are model predictions
 * ({@link ModelMetrics}).
 *
 * <p>The flow never drains, so the wire bytes are exact only to the change of the data in flight over an iteration.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 3)
@Measurement(iterations = 2, time = 5)
public class GoodputBenchmark extends BulkStreamState {

    /** Opens client and server, and verifies the full payload of a few messages. */
    @Setup(Level.Trial)
    public void open() {
        openStream();
    }

    /** Resets the counters. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        trial.beginIteration();
    }

    /** Publishes the metrics. Fails if a message was invalid, or a reliable transport lost one. */
    @TearDown(Level.Iteration)
    public void endIteration() {
        trial.finish();
        final BenchmarkFixture fixture = trial.fixture();
        final PhaseCounts counts = trial.counts();
        final ProtocolCounts protocolCounts = fixture.protocolCounts();
        final double payloadBytes = (double) counts.received() * messageBytes;
        final List<SecondaryMetric> metrics = new ArrayList<>(List.of(
                SecondaryMetric.mean(Metrics.GOODPUT, trial.goodputMbit(messageBytes)),
                SecondaryMetric.mean(
                        "wire:perPayloadByte",
                        payloadBytes == 0 ? Double.NaN : protocolCounts.wireBytes() / payloadBytes,
                        "B/B"),
                SecondaryMetric.count("goodput:retransmissions", protocolCounts.retransmissions()),
                SecondaryMetric.count("goodput:spurious", protocolCounts.spuriousRetransmissions()),
                SecondaryMetric.count("goodput:lost", (double) counts.lost())));

        metrics.addAll(ModelMetrics.goodput(
                fixture.protocolCounters().protocol(),
                fixture.impairment(),
                protocolCounts.tcp().mssBytes()));
        trial.publish(metrics);
    }

    /** Sends until one more message is acknowledged. Returns the number received so far. */
    @Benchmark
    public long oneWay() {
        return trial.stream().advance(1);
    }
}
