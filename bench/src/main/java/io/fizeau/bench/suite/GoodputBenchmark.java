package io.fizeau.bench.suite;

import io.fizeau.bench.fork.counters.CounterSet.ProtocolCounts;
import io.fizeau.bench.fork.fixture.RateWindow;
import io.fizeau.bench.fork.fixture.TheoryRows;
import io.fizeau.bench.fork.load.CreditedStream;
import io.fizeau.bench.fork.load.PhaseReport.PhaseCounts;
import io.fizeau.bench.jmh.Figure;
import io.fizeau.bench.jmh.LatencyFigures;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.core.settings.Sends;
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
 * How many bits of payload a second arrive over a bad link, and what do they cost on the wire?
 *
 * <p>One way, as fast as the transport takes messages, counted where they arrive. The score is in messages a second; the row
 * {@code goodput} has megabits of payload a second, over the time from an iteration's first message to its last acknowledged one.
 * {@code wire:perPayloadByte} is what left over the link's device, both ways and with all headers, for each byte of payload;
 * {@code goodput:retransmissions} and {@code goodput:spurious} are what was sent again, and what of that for nothing. Its baseline
 * is the same row at {@code loss} 0, beside {@code theory:}, what the textbook says ({@link TheoryRows}).
 *
 * <p>Aeron's own flow control limits it to its window a round trip: the transport's options {@code window} and {@code socketBuffer}.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 3)
@Measurement(iterations = 2, time = 5)
public class GoodputBenchmark extends ImpairedParams.LoopOverLink {
    private static final int VERIFIED_MESSAGES = 4;
    private static final double BITS_A_BYTE = 8;
    /** Bits in a nanosecond are gigabits in a second. */
    private static final double MBIT_PER_GBIT = 1_000;

    /** The length of each message in bytes, header included. */
    @Param("8192")
    public int messageBytes;

    /** Whether messages may travel together: each or gathered. */
    @Param("gathered")
    public String sends;

    /** How much may be under way: auto, which follows the rate, or a number of bytes. */
    @Param(RateWindow.AUTO)
    public String windowBytes;

    private CreditedStream stream;
    private RateWindow window;
    private long firstNs;
    private long lastNs;
    private long acknowledged;

    /** Opens both ends, and checks every byte of some messages. */
    @Setup(Level.Trial)
    public void open() {
        window = RateWindow.parse(windowBytes, messageBytes);
        open(overLink(transport, Sends.valueOf(sends.toUpperCase(Locale.ROOT)), messageBytes), () -> {
            stream = ends.connectStream();
            stream.limitWindow(window.messages());
        });
    }

    @Override
    void verify() {
        stream.verify(VERIFIED_MESSAGES);
    }

    /** Starts to count anew. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        ends.warmUpInOnePhase(
                () -> {
                    stream.begin(Check.SEQUENCE);
                    window.begin(System.nanoTime());
                },
                this::oneWay,
                stream::end);
        stream.begin(Check.SEQUENCE);
        ends.protocol().begin();
        ends.beginIteration();
        firstNs = System.nanoTime();
        lastNs = firstNs;
        acknowledged = 0;
        window.begin(firstNs);
    }

    /** Waits for what is under way; fails if a wrong message arrived, or one is missing that was promised. */
    @TearDown(Level.Iteration)
    public void endIteration() {
        final double goodput =
                acknowledged * messageBytes * BITS_A_BYTE * MBIT_PER_GBIT / Math.max(1, lastNs - firstNs);
        final int underWay = stream.window();
        final PhaseCounts counts = stream.end();
        ends.endMessages();
        final ProtocolCounts protocol = ends.protocol().end();
        final double payload = (double) counts.arrived() * messageBytes;
        LatencyFigures.ofCost(ends.cost(counts.arrived(), Double.NaN))
                .with(List.of(
                        Figure.mean(Metrics.GOODPUT, goodput),
                        Figure.mean(
                                "wire:perPayloadByte",
                                payload == 0 ? Double.NaN : protocol.wireBytes() / payload,
                                "B/B"),
                        Figure.count("goodput:retransmissions", protocol.retransmissions()),
                        Figure.count("goodput:spurious", protocol.spurious()),
                        Figure.count("goodput:lost", (double) counts.lost()),
                        Figure.mean("goodput:window", (double) underWay * messageBytes, "B")))
                .with(protocol.rows())
                .with(TheoryRows.goodput(ends.protocol().kind(), ends.impairment(), protocol.mssBytes()))
                .leave();
        ends.endIteration();
    }

    /**
     * Messages one way until one more has arrived.
     *
     * @return how many have arrived in this iteration.
     */
    @Benchmark
    public long oneWay() {
        acknowledged = stream.advance(1);
        lastNs = System.nanoTime();
        stream.limitWindow(window.update(lastNs, acknowledged));
        return acknowledged;
    }
}
