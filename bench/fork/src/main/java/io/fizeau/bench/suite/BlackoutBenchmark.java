package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.BlackoutRecovery;
import io.fizeau.bench.fork.fixture.BlackoutScheduler;
import io.fizeau.bench.fork.fixture.BlackoutTrial;
import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.jmh.Disturbances;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.SendMode;
import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.LinkClient;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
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
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;

/**
 * Measures how quickly delivery resumes after a link blackout, and when the backlog is gone.
 *
 * <p>An open loop sends requests. A third of the way into each iteration, the link drops all packets in both directions
 * for {@code blackout}. The iteration continues until the backlog is gone. {@link BlackoutRecovery} defines
 * {@code blackout:first} and {@code blackout:recovered}. Deliveries are responses at the client, so the link's
 * round-trip time is a lower bound for both.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 2)
@Measurement(iterations = 3, time = 4)
public class BlackoutBenchmark extends ClientServerBenchmark {
    private static final int START_TIME_DIVISOR = 3;
    private static final double NS_PER_MS = 1e6;

    /** The transport's spec string. */
    @Param({"tcp-nio", "aeron-udp"})
    public String transport;

    /** The length of each message in bytes, header included. */
    @Param("256")
    public int messageBytes;

    /** The message rate per second, such as 500 or 1k. */
    @Param("1k")
    public String rate;

    /** The duration of the blackout. */
    @Param("300ms")
    public String blackout;

    /** The number of client threads: 1 (the sender polls between sends), 2 (a separate receiver thread), or auto. */
    @Param("auto")
    public String clientThreads;

    /** The maximum time that an iteration waits for outstanding responses. */
    @Param("10s")
    public String deadline;

    /** How much longer an iteration may run until the backlog is gone. */
    @Param("60s")
    public String maxExtension;

    private BlackoutTrial trial;
    private BlackoutScheduler blackoutScheduler;
    private Duration blackoutTime;
    private Duration minLeadTime;
    private long minEndNs; // written by beginIteration

    /**
     * Opens client and server, and verifies the full payload of a few messages.
     *
     * @param params provides the iteration time, which is used to preallocate buffers.
     */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        final OpenLoopParams openLoopParams = OpenLoopParams.parse(rate, "constant", 1, clientThreads, deadline, 0);
        blackoutTime = BlackoutSuite.BLACKOUT.parse(blackout);
        final TrialSettings settings = settings(openLoopParams.specFor(transport), SendMode.EACH, messageBytes);
        minLeadTime = BlackoutSuite.minLeadTime(settings.path());
        final Duration maxOverrun = minLeadTime.plus(blackoutTime).plus(IterationExtension.limit(maxExtension));
        trial = BlackoutTrial.open(
                settings,
                openLoopParams,
                OpenLoopParams.maxIterationSeconds(params) + (double) maxOverrun.toMillis() / 1e3);
        final LinkClient link = trial.link().orElse(null);
        if (link == null) {
            trial.close();
            throw TransportException.badRequest("a blackout requires an emulated link: start it with fizeau run"
                    + " --impair ... --suites blackout");
        }
        blackoutScheduler = new BlackoutScheduler(link, blackoutTime);
    }

    /** Restarts the send schedule and schedules a blackout. */
    @Setup(Level.Iteration)
    public void beginIteration(final IterationParams params) {
        trial.onIteration(params);
        trial.beginIteration();
        final Duration delay = Duration.ofMillis(Math.max(
                minLeadTime.toMillis(), params.getTime().convertTo(TimeUnit.MILLISECONDS) / START_TIME_DIVISOR));
        minEndNs = System.nanoTime() + delay.plus(blackoutTime).toNanos();
        blackoutScheduler.schedule(delay);
    }

    /** Continues the load until the backlog is gone, waits for in-flight messages, and computes the recovery times. */
    @TearDown(Level.Iteration)
    public void endIteration() {
        trial.extend(Duration.ofNanos(minEndNs - System.nanoTime()));
        final Blackout interval = blackoutScheduler.await();
        trial.extend(Duration.ofNanos(interval.endNs() - System.nanoTime()));
        final BlackoutRecovery recovery = trial.finish(interval, maxExtension);
        Disturbances.add(DisturbanceKind.FAULT, interval.startNs(), interval.endNs());
        trial.publish(metrics -> metrics.with(List.of(
                SecondaryMetric.mean(
                        "blackout:duration", (double) (interval.endNs() - interval.startNs()) / NS_PER_MS, "ms"),
                SecondaryMetric.mean(BlackoutSuite.FIRST_DELIVERY, toMillis(recovery.firstDeliveryNs())),
                SecondaryMetric.mean(BlackoutSuite.RECOVERY_TIME, toMillis(recovery.recoveryNs())),
                SecondaryMetric.mean("blackout:normalAge", toMillis(recovery.normalAgeNs()), "ms"))));
    }

    /** Verifies the full payload again, then closes client and server. */
    @TearDown(Level.Trial)
    public void close() {
        trial.close();
    }

    /** Sends one message at its intended send time and returns its sequence number. */
    @Benchmark
    public long streamed() {
        return trial.loop().sendNext();
    }

    private static double toMillis(final OptionalLong ns) {
        return ns.isPresent() ? (double) ns.getAsLong() / NS_PER_MS : Double.NaN;
    }
}
