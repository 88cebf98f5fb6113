package io.fizeau.bench.suite;

import io.fizeau.bench.fork.counters.ProtocolCounts;
import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.fixture.ModelMetrics;
import io.fizeau.bench.fork.load.PhaseCounts;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.transports.link.impair.Impairment;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Measures goodput and wire overhead over an impaired link.
 *
 * <p>The client sends one-way as fast as the transport accepts messages, and the server counts them. The score is in
 * msg/s. {@code goodput} is the payload rate in Mbit/s from an iteration's first message to its last acknowledged one.
 * {@code wire:perPayloadByte} is the number of bytes on the link's device per payload byte, in both directions and
 * including all headers. {@code goodput:retransmissions} counts all retransmissions, and {@code goodput:spurious} the
 * spurious ones. The baseline is the same row with {@code loss} 0; the {@code model:} results are model predictions
 * ({@link ModelMetrics}).
 *
 * <p>Aeron's flow control limits it to one window per RTT. See its options {@code windowBytes} and {@code receiveBuffer}.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 3)
@Measurement(iterations = 2, time = 5)
public class GoodputBenchmark extends BulkStreamState {
    /** Each loss starts a new cycle of the congestion window. The mean of this many cycles is within about 10%. */
    private static final int MIN_LOSS_EVENTS = 30;

    private static final double PACKET_PAYLOAD_BYTES = 1448;

    /** How much longer than JMH's time an iteration may run, to meet enough losses. */
    @Param(IterationExtension.DEFAULT_LIMIT)
    public String maxExtension;

    /** Opens client and server, and verifies the full payload of a few messages. */
    @Setup(Level.Trial)
    public void open() {
        openStream();
    }

    /** Resets the counters. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        beginPhase();
        fixture.protocolCounters().begin();
        fixture.beginIteration();
        startStream();
    }

    /**
     * Goes on until the data sent should have met enough random losses, and waits for in-flight messages. Fails if a message
     * was invalid, or a reliable transport lost one.
     */
    @TearDown(Level.Iteration)
    public void endIteration(final IterationParams iteration) {
        final double lossEventRate =
                ModelMetrics.lossEventRate(Impairment.parse(impair).toServer().loss());
        if (iteration.getType() == IterationType.MEASUREMENT && lossEventRate > 0) {
            IterationExtension.run(
                    maxExtension,
                    this::advance,
                    () -> acknowledgedBytes() / PACKET_PAYLOAD_BYTES * lossEventRate >= MIN_LOSS_EVENTS);
        }
        final double goodput = goodputMbit();
        final int inFlight = stream.window();
        final PhaseCounts counts = stream.endPhase();
        fixture.stopMeter();
        final ProtocolCounts protocolCounts = fixture.protocolCounters().end();
        final double payloadBytes = (double) counts.received() * messageBytes;
        IterationMetrics.ofCostMetrics(fixture.costMetrics(counts.received(), Double.NaN))
                .with(List.of(
                        SecondaryMetric.mean(Metrics.GOODPUT, goodput),
                        SecondaryMetric.mean(
                                "wire:perPayloadByte",
                                payloadBytes == 0 ? Double.NaN : protocolCounts.wireBytes() / payloadBytes,
                                "B/B"),
                        SecondaryMetric.count("goodput:retransmissions", protocolCounts.retransmissions()),
                        SecondaryMetric.count("goodput:spurious", protocolCounts.spuriousRetransmissions()),
                        SecondaryMetric.count("goodput:lost", (double) counts.lost()),
                        SecondaryMetric.mean("goodput:window", (double) inFlight * messageBytes, "B")))
                .with(protocolCounts.metrics())
                .with(ModelMetrics.goodput(
                        fixture.protocolCounters().protocol(), fixture.impairment(), protocolCounts.mssBytes()))
                .publish();
        fixture.endIteration();
    }

    /** Sends until one more message is acknowledged. Returns the number received in this iteration. */
    @Benchmark
    public long oneWay() {
        return advance();
    }
}
