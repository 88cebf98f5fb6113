package io.fizeau.bench.suite;

import io.fizeau.bench.fork.load.CompetingTcpFlow;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.suite.Metrics;
import io.fizeau.transports.link.LinkClient;
import io.fizeau.transports.link.impair.Impairment;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures how a transport shares a bottleneck with a kernel TCP flow that uses CUBIC.
 *
 * <p>Both send towards the server as fast as they can. They run without a pause from the warm-up to the end, because a
 * pause would hand the link to the other flow. The secondary results are the goodput of each, and the mean time that a
 * packet spends in the bottleneck's queue, including its serialisation.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 3)
@Measurement(iterations = 1, time = 10)
public class CompetingBenchmark extends BulkStreamState {
    /** Two Ethernet frames, which a delayed ACK releases at once. */
    private static final long BURST_BITS = 2 * 1514 * Byte.SIZE;

    private LinkClient link;
    private CompetingTcpFlow flow;
    private Map<String, String> startReport;
    private long startBytes;
    private long startNs;

    /** Opens client and server, and starts both flows. */
    @Setup(Level.Trial)
    public void open() {
        link = LinkClient.current()
                .orElseThrow(() -> TransportException.badRequest(
                        "a competing flow requires an emulated link: use ./fizeau run --suites competing"));
        randomizePhase();
        openStream();
        try {
            stream.begin(MessageCheck.SEQUENCE);
            flow = fixture.register(
                    CompetingTcpFlow.start(link.cubicRoute(), stream.messagesPerCredit() * messageBytes));
        } catch (final RuntimeException e) {
            fixture.close();
            throw e;
        }
        startStream();
    }

    /** Reads the counters. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        startReport = link.report();
        startBytes = flow.receivedBytes();
        startNs = System.nanoTime();
        restartGoodput();
    }

    /** Sends until one more message is acknowledged. Returns the number received so far. */
    @Benchmark
    public long oneWay() {
        return advance();
    }

    /** Publishes the metrics. */
    @TearDown(Level.Iteration)
    public void endIteration() {
        final double goodput = goodputMbit();
        final double tcpGoodput = mbit(flow.receivedBytes() - startBytes, System.nanoTime() - startNs);
        final Map<String, String> report = link.report();
        final double delayNs =
                increase(report, "intendedDelayNs") / (increase(report, "passed") - increase(report, "duplicated"));
        IterationMetrics.ofCostMetrics(List.of(
                        SecondaryMetric.mean(Metrics.GOODPUT, goodput),
                        SecondaryMetric.mean(CompetingSuite.TCP_GOODPUT, tcpGoodput),
                        SecondaryMetric.mean(CompetingSuite.SHARE, goodput / (goodput + tcpGoodput)),
                        SecondaryMetric.mean(
                                CompetingSuite.QUEUEING_DELAY,
                                delayNs - Impairment.parse(impair).toServer().delayNs()),
                        SecondaryMetric.mean(
                                CompetingSuite.QUEUE_DROPS, increase(report, "lostByQueue") / increase(report, "seen")),
                        // The bottleneck limits both flows, not the speed of their code.
                        SecondaryMetric.mean(WarmUpMetrics.JIT, Double.NaN, "fraction")))
                .publish();
    }

    /** Stops the competing flow, and checks the transport's messages. */
    @Override
    void finish() {
        flow.close();
        stream.endPhase();
        fixture.recordThreadNotes();
    }

    /**
     * Delays the acknowledgements at random by the time that a burst takes at the bottleneck. With constant delays, a fraction
     * of a packet's time decides which flow finds a drop-tail queue full (Floyd and Jacobson, "On Traffic Phase Effects in
     * Packet-Switched Gateways", 1992).
     */
    private void randomizePhase() {
        // Unlike the parameter, the link's impairment has the round's seed.
        final Impairment applied = Impairment.parse(link.report().getOrDefault("impairment", impair));
        final long bitsPerSecond = applied.toServer().rateBitsPerSecond();
        if (bitsPerSecond > 0) {
            final long burstUs = BURST_BITS * 1_000_000 / bitsPerSecond;
            link.apply(applied.withMinJitterToClient(TimeUnit.MICROSECONDS.toNanos(burstUs)));
        }
    }

    private double increase(final Map<String, String> report, final String counter) {
        final String name = "link.toServer." + counter;
        return Double.parseDouble(report.getOrDefault(name, "0"))
                - Double.parseDouble(startReport.getOrDefault(name, "0"));
    }
}
