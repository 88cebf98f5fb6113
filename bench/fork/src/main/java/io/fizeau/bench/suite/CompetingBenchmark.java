package io.fizeau.bench.suite;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.fixture.LinkMeter;
import io.fizeau.bench.fork.fixture.NetworkStreamTrial;
import io.fizeau.bench.fork.load.CompetingTcpFlow;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.SendMode;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.suite.Metrics;
import io.fizeau.transports.link.LinkClient;
import io.fizeau.transports.link.impair.Impairment;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
 * Measures how a transport shares a bottleneck with a kernel TCP flow that uses CUBIC.
 *
 * <p>Both send towards the server as fast as they can. They run without a pause from the warm-up to the end, because a
 * pause would hand the link to the other flow. The secondary results are the goodput of each, and the mean time that a
 * packet spends in the bottleneck's queue, including its serialisation. An iteration goes on while the share is moving.
 * The goodputs then cover its end, and the queue's metrics all of it.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 3)
@Measurement(iterations = 1, time = 10)
public class CompetingBenchmark extends ClientServerBenchmark {
    /** Two Ethernet frames, which a delayed ACK releases at once. */
    private static final long BURST_BITS = 2 * 1514 * Byte.SIZE;

    /** The transport's spec string. */
    @Param({"tcp-nio", "aeron-udp"})
    public String transport;

    /** The length of each message in bytes, header included. */
    @Param("8192")
    public int messageBytes;

    /** The send mode: each or batched. */
    @Param("batched")
    public String sends;

    /** How much longer than JMH's time an iteration may run, until the share has converged. */
    @Param(IterationExtension.DEFAULT_LIMIT)
    public String maxExtension;

    private NetworkStreamTrial trial;
    private LinkClient link;
    private CompetingTcpFlow flow;
    private FlowShares shares;
    private long acknowledgedCount;

    /** Opens client and server, and starts both flows. */
    @Setup(Level.Trial)
    public void open() {
        link = LinkClient.current()
                .orElseThrow(() -> TransportException.badRequest(
                        "a competing flow requires an emulated link: use 'fizeau run --suites competing'"));
        randomizePhase();
        trial = NetworkStreamTrial.connect(
                settings(transport, SendMode.valueOf(sends.toUpperCase(Locale.ROOT)), messageBytes));
        try {
            flow = trial.fixture().register(CompetingTcpFlow.connect(link.cubicRoute()));
            startFlows();
        } catch (final RuntimeException e) {
            trial.close();
            throw e;
        }
    }

    /**
     * The flow that starts first keeps an advantage for many congestion epochs, so the two take turns from round to round. A head start
     * of half an RTT decides their order, and keeps the bursts of their slow starts apart.
     */
    private void startFlows() {
        // The first start of the meters is slow, and would pause only the transport's flow.
        trial.fixture().startMeters();
        trial.fixture().stopMeters();
        final Duration headStart = trial.fixture().network().path().roundTrip().dividedBy(2);
        if (BenchProperties.round() % 2 == 0) {
            flow.startAhead(headStart);
        } else {
            flow.start(headStart);
        }
        trial.stream().advance(1);
    }

    /** Reads the counters. */
    @Setup(Level.Iteration)
    public void beginIteration(final IterationParams iteration) {
        trial.beginIteration();
        shares = new FlowShares(iteration.getTime().convertTo(TimeUnit.NANOSECONDS));
        acknowledgedCount = 0;
    }

    /** Sends until one more message is acknowledged. Returns the number received so far. */
    @Benchmark
    public long oneWay() {
        final long count = trial.stream().advance(1);
        if (count > acknowledgedCount) {
            acknowledgedCount = count;
            shares.add(System.nanoTime(), count * messageBytes, flow.receivedBytes());
        }
        return count;
    }

    /** Goes on until the share has converged, and publishes the metrics. */
    @TearDown(Level.Iteration)
    public void endIteration(final IterationParams iteration) {
        if (iteration.getType() == IterationType.MEASUREMENT) {
            converge().ifPresent(trial.fixture().notes()::add);
        }
        trial.finish();
        final FlowShares.Progress period = shares.lastPeriod();
        final LinkMeter meter = trial.fixture().meters().traffic().link().orElseThrow();
        final double delayNs = meter.increase("toServer.intendedDelayNs")
                / (meter.increase("toServer.passed") - meter.increase("toServer.duplicated"));
        IterationMetrics.ofCostMetrics(List.of(
                        SecondaryMetric.mean(
                                Metrics.GOODPUT, NetworkStreamTrial.mbit(period.ownBytes(), period.timeNs())),
                        SecondaryMetric.mean(
                                CompetingSuite.TCP_GOODPUT,
                                NetworkStreamTrial.mbit(period.otherBytes(), period.timeNs())),
                        SecondaryMetric.mean(CompetingSuite.SHARE, period.share()),
                        SecondaryMetric.mean(
                                CompetingSuite.QUEUEING_DELAY,
                                delayNs - Impairment.parse(impair).toServer().delayNs()),
                        SecondaryMetric.mean(
                                CompetingSuite.QUEUE_DROPS,
                                meter.increase("toServer.lostByQueue") / meter.increase("toServer.seen"))))
                .withoutWarmUpCheck() // the bottleneck limits both flows
                .with(meter.metrics(trial.fixture().network().path()))
                .publish();
    }

    /** Closes client and server. */
    @TearDown(Level.Trial)
    public void close() {
        trial.close();
    }

    /** Goes on until the share has converged. Returns a finding if it is still moving. */
    private Optional<ForkFinding> converge() {
        IterationExtension.run(maxExtension, this::oneWay, shares::hasConverged);
        return shares.hasConverged()
                ? Optional.empty()
                : Optional.of(new ForkFinding(
                        "SHARE_NOT_CONVERGED",
                        ForkImpact.DISTORTION,
                        "share not converged",
                        "the share moved from " + NumberFormats.percent(shares.earlyShare()) + " to "
                                + NumberFormats.percent(shares.lateShare())
                                + " during the measurement: measure longer with '-- -r TIME'"));
    }

    /**
     * Delays the acknowledgements at random by the time that a burst takes at the bottleneck. With constant delays, a fraction
     * of a packet's time decides which flow finds a drop-tail queue full (Floyd and Jacobson, "On Traffic Phase Effects in
     * Packet-Switched Gateways", 1992).
     */
    private void randomizePhase() {
        // Unlike the parameter, the link's impairment has the round's seed.
        final Impairment applied = Impairment.parse(link.report().getOrDefault("impairment", impair));
        final long bitsPerSecond = applied.toServer().meanBitsPerSecond();
        if (bitsPerSecond > 0) {
            final long burstUs = BURST_BITS * 1_000_000 / bitsPerSecond;
            link.apply(applied.withMinJitterToClient(TimeUnit.MICROSECONDS.toNanos(burstUs)));
        }
    }
}
