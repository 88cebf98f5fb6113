package io.fizeau.bench.suite;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.load.OpenLoop;
import io.fizeau.bench.fork.recovery.LossPattern;
import io.fizeau.bench.fork.recovery.LossPlanter;
import io.fizeau.bench.fork.recovery.Recovery;
import io.fizeau.bench.fork.recovery.RecoveryModel;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.protocol.ForkReport;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.SharedMemoryFallback;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.SendMode;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.transports.link.LinkClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Measures how long a transport takes to recover from one loss, which the link plants on request.
 *
 * <p>One operation is one {@link Recovery}. The secondary results {@code recovery:*} are medians over an iteration's
 * losses. Round trips and timers determine them, so the benchmark needs no adaptive warm-up. Instead, it checks that the
 * early and the late losses of an iteration agree. The JVMs use only C1: C2 would save microseconds, but on a small
 * machine its threads delay a wake-up by milliseconds.
 */
@State(Scope.Thread)
@Fork(
        value = 2,
        jvmArgs = {
            BenchmarkJvm.ADD_OPENS,
            BenchmarkJvm.NATIVE_ACCESS,
            BenchmarkJvm.COLLECTOR,
            BenchmarkJvm.HEAP_MIN,
            BenchmarkJvm.HEAP_MAX,
            // Each loss takes a new connection, and Aeron keeps the buffers of the old ones for seconds.
            SharedMemoryFallback.JVM_OPTION,
            "-XX:TieredStopAtLevel=1"
        })
@Warmup(iterations = 1, time = 1)
@Measurement(iterations = 1, time = 2)
public class LossRecoveryBenchmark extends ClientServerBenchmark {
    private static final int VERIFIED_MESSAGES = 2;

    /** The median of five losses tolerates two host stalls. */
    static final int MIN_LOSSES = 5;

    /** A few losses can look like drift by chance, so it must persist up to this number. */
    private static final int LOSSES_TO_CONFIRM_DRIFT = 20;

    /** The change between the halves of an iteration that counts as drift, relative to the recovery time plus one RTT. */
    private static final double MAX_DRIFT = 0.1;

    /** The highest latency of a few messages exceeds the median by up to three times the jitter, without any loss. */
    private static final int MIN_TIME_PER_JITTER = 4;

    /** The transport's spec string. */
    @Param({"tcp-nio", "aeron-udp"})
    public String transport;

    /** The planted loss; see {@link LossPattern}. Fizeau passes several, as {@link Suite#sharedForkParameter} describes. */
    @Param({"gap", "burst", "tail", "reorder"})
    public String pattern;

    /** The number of packets that a burst or a tail loses, or that overtake a reordered one; auto for 4, 1 and 2. */
    @Param(LossPattern.AUTO)
    public String packets;

    /** The length of each message in bytes, header included. */
    @Param("256")
    public int messageBytes;

    /** The message rate per second. With the pattern tail, each request also waits for the previous response. */
    @Param("1k")
    public String rate;

    /** The longest wait for a recovery, and for a steady state before a loss. */
    @Param("5s")
    public String deadline;

    private final List<Recovery> recoveries = new ArrayList<>();
    private BenchmarkFixture fixture;
    private OpenLoop loop;
    private LossPlanter planter;
    private RecoveryModel model;
    private List<LossPattern> patterns;
    private int part; // the index of the current pattern
    private ForkReport partReport;
    private int measuredIterations;

    /** Opens client and server, and learns which packets carry a message. */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams benchmark) {
        final OpenLoopParams params = OpenLoopParams.parse(rate, "constant", 1, "auto", deadline, 0);
        patterns = Stream.of(pattern.split(",", -1)).map(LossPattern::parse).toList();
        fixture = new BenchmarkFixture(settings(params.specFor(transport), SendMode.EACH, messageBytes));
        try {
            fixture.client().requireReliable("it would never repair a loss");
            final LinkClient link = fixture.network()
                    .link()
                    .orElseThrow(() -> TransportException.badRequest(
                            "a planted loss requires an emulated link: use 'fizeau run --suites recovery'"));
            loop = fixture.client().connectOpenLoop(params);
            planter = new LossPlanter(
                    loop, link, messageBytes, fixture.network().impairment().jitterNs(), params.deadlineNs());
            model = new RecoveryModel(
                    Transports.installed().resolve(transport),
                    benchmark.getJvmArgs(),
                    fixture.network().impairment(),
                    messageBytes,
                    TimeUnit.SECONDS.toNanos(1) / loop.ratePerSecond());
            loop.verify(VERIFIED_MESSAGES);
            fixture.notes().recordConnection();
            beginPart(0);
        } catch (final RuntimeException | Error e) {
            fixture.close();
            throw e;
        }
    }

    /** Verifies the full payload again, then closes client and server. */
    @TearDown(Level.Trial)
    public void close() {
        try {
            loop.verify(VERIFIED_MESSAGES);
        } finally {
            fixture.close();
        }
    }

    /** Forgets the earlier losses. A further pattern first gets the warm-up that JMH gave the first. */
    @Setup(Level.Iteration)
    public void beginIteration(final BenchmarkParams benchmark) {
        if (measuredIterations * patterns.size() / benchmark.getMeasurement().getCount() > part) {
            beginPart(part + 1);
            final IterationParams warmUp = benchmark.getWarmup();
            final long endNs =
                    System.nanoTime() + warmUp.getCount() * warmUp.getTime().convertTo(TimeUnit.NANOSECONDS);
            while (System.nanoTime() - endNs < 0) {
                recover();
            }
        }
        recoveries.clear();
    }

    private void beginPart(final int index) {
        part = index;
        partReport = ForkReport.ofPart(index);
        partReport.write();
    }

    /** Plants one loss, and returns the recovery from it. */
    @Benchmark
    public Recovery recover() {
        final LossPattern current = patterns.get(part);
        final Recovery recovery = planter.measure(current, current.parsePackets(packets));
        recoveries.add(recovery);
        return recovery;
    }

    /** Plants further losses if the iteration had too few, and publishes the medians. */
    @TearDown(Level.Iteration)
    public void endIteration(final IterationParams iteration) {
        if (iteration.getType() == IterationType.MEASUREMENT) {
            while (needsMoreLosses(recoveries)) {
                recover();
            }
            drift(recoveries).ifPresent(partReport::add);
            belowResolution(recoveries).ifPresent(partReport::add);
            measuredIterations++;
        }
        fixture.notes().recordThreads();
        final Recovery typical = median(recoveries, Recovery::timeNs);
        final LossPattern current = patterns.get(part);
        final double modelNs = model.timeNs(current, current.parsePackets(packets), (double) typical.roundTripNs())
                .orElse(Double.NaN);
        IterationMetrics.ofCostMetrics(List.of(
                        SecondaryMetric.mean(RecoverySuite.TIME, (double) typical.timeNs()),
                        SecondaryMetric.mean(RecoverySuite.MODEL, modelNs),
                        SecondaryMetric.mean(
                                RecoverySuite.ROUND_TRIPS, (double) typical.timeNs() / typical.roundTripNs()),
                        SecondaryMetric.mean(
                                RecoverySuite.DELAYED,
                                median(recoveries, Recovery::delayedMessages).delayedMessages()),
                        SecondaryMetric.mean(RecoverySuite.EXTRA_BYTES, (double)
                                median(recoveries, Recovery::extraBytes).extraBytes()),
                        SecondaryMetric.mean(RecoverySuite.ROUND_TRIP, (double) typical.roundTripNs()),
                        SecondaryMetric.count(RecoverySuite.LOSSES.id(), recoveries.size())))
                .withoutWarmUpCheck() // the check for drift replaces it
                .withSequence(typical.events())
                .publish();
    }

    /** Only a loss that delays a message by more than the jitter counts, so a shorter recovery would come out too long. */
    static Optional<ForkFinding> belowResolution(final List<Recovery> losses) {
        final long timeNs = median(losses, Recovery::timeNs).timeNs();
        final long jitterNs = median(losses, Recovery::jitterNs).jitterNs();
        return timeNs >= MIN_TIME_PER_JITTER * jitterNs
                ? Optional.empty()
                : Optional.of(new ForkFinding(
                        "RECOVERY_BELOW_JITTER",
                        ForkImpact.DISTORTION,
                        "recovery below the jitter",
                        "a recovery of " + NumberFormats.duration((double) timeNs)
                                + " cannot be told from the latency's jitter of "
                                + NumberFormats.duration((double) jitterNs) + ": lower the rate"));
    }

    static boolean needsMoreLosses(final List<Recovery> losses) {
        return losses.size() < MIN_LOSSES
                || (losses.size() < LOSSES_TO_CONFIRM_DRIFT && drift(losses).isPresent());
    }

    private static Recovery median(final List<Recovery> losses, final ToDoubleFunction<Recovery> value) {
        return losses.stream()
                .sorted(Comparator.comparingDouble(value))
                .toList()
                .get(losses.size() / 2);
    }

    private static Recovery fastest(final List<Recovery> losses) {
        return losses.stream().min(Comparator.comparingLong(Recovery::timeNs)).orElseThrow();
    }

    private static boolean agree(final Recovery early, final Recovery late) {
        return Math.abs(late.timeNs() - early.timeNs()) <= MAX_DRIFT * (early.timeNs() + early.roundTripNs());
    }

    /**
     * Reports drift if the halves differ in both median and minimum. Host stalls move only the median. A rare fast
     * recovery moves only the minimum: TCP probes a lost tail early if a delayed ACK leaves two segments in flight.
     */
    static Optional<ForkFinding> drift(final List<Recovery> losses) {
        final List<Recovery> firstHalf = losses.subList(0, losses.size() / 2);
        final List<Recovery> secondHalf = losses.subList(losses.size() / 2, losses.size());
        final Recovery early = median(firstHalf, Recovery::timeNs);
        final Recovery late = median(secondHalf, Recovery::timeNs);
        if (agree(early, late) || agree(fastest(firstHalf), fastest(secondHalf))) {
            return Optional.empty();
        }
        return Optional.of(new ForkFinding(
                "RECOVERY_DRIFT",
                ForkImpact.DISTORTION,
                "recovery time drifts",
                "the recovery time changed from " + NumberFormats.duration((double) early.timeNs()) + " to "
                        + NumberFormats.duration((double) late.timeNs())
                        + " during a fork; warm up longer with '-- -w 3s'"));
    }
}
