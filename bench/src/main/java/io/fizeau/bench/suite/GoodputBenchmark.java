package io.fizeau.bench.suite;

import io.fizeau.bench.fork.counters.ProtocolCounts;
import io.fizeau.bench.fork.fixture.AdaptiveSendWindow;
import io.fizeau.bench.fork.fixture.ModelMetrics;
import io.fizeau.bench.fork.load.CreditBasedStream;
import io.fizeau.bench.fork.load.PhaseCounts;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.settings.SendMode;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Locale;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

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
public class GoodputBenchmark extends ImpairedLoopState {
    private static final int VERIFIED_MESSAGES = 4;
    private static final double BITS_PER_BYTE = 8;
    /** Converts bits per nanosecond (Gbit/s) to Mbit/s. */
    private static final double MBIT_PER_GBIT = 1_000;

    /** The length of each message in bytes, header included. */
    @Param("8192")
    public int messageBytes;

    /** The send mode: each or batched. */
    @Param("batched")
    public String sends;

    /** The maximum number of bytes in flight: a number, or auto to adapt to the measured rate. */
    @Param(AdaptiveSendWindow.AUTO)
    public String windowBytes;

    private CreditBasedStream stream;
    private AdaptiveSendWindow window;
    private long startNs;
    private long lastAckNs;
    private long acknowledgedCount;

    /** Opens client and server, and verifies the full payload of a few messages. */
    @Setup(Level.Trial)
    public void open() {
        window = AdaptiveSendWindow.parse(windowBytes, messageBytes);
        open(impairedSettings(transport, SendMode.valueOf(sends.toUpperCase(Locale.ROOT)), messageBytes), () -> {
            stream = fixture.connectStream();
            stream.limitWindow(window.maxInFlight());
        });
    }

    @Override
    void verify() {
        stream.verify(VERIFIED_MESSAGES);
    }

    /** Resets the counters. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        fixture.warmUpInOnePhase(
                () -> {
                    stream.begin(MessageCheck.SEQUENCE);
                    window.begin(System.nanoTime());
                },
                this::oneWay,
                stream::endPhase);
        stream.begin(MessageCheck.SEQUENCE);
        fixture.protocolCounters().begin();
        fixture.beginIteration();
        startNs = System.nanoTime();
        lastAckNs = startNs;
        acknowledgedCount = 0;
        window.begin(startNs);
    }

    /** Waits for in-flight messages. Fails if a message was invalid, or a reliable transport lost one. */
    @TearDown(Level.Iteration)
    public void endIteration() {
        final double goodput =
                acknowledgedCount * messageBytes * BITS_PER_BYTE * MBIT_PER_GBIT / Math.max(1, lastAckNs - startNs);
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
        acknowledgedCount = stream.advance(1);
        lastAckNs = System.nanoTime();
        stream.limitWindow(window.update(lastAckNs, acknowledgedCount));
        return acknowledgedCount;
    }
}
