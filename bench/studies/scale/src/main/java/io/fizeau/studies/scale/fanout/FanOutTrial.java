package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.fixture.AdaptiveWarmUp;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.Trial;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.metric.Saturation;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.suite.Metrics;
import io.fizeau.studies.scale.connections.MultiConnectionParams;
import java.util.List;

/** A trial with one publisher and many subscribers. Confined to the benchmark thread. */
public final class FanOutTrial extends Trial {
    private static final int VERIFIED_MESSAGES = 5;

    private static final ForkFinding HELD_BACK = new ForkFinding(
            "HELD_BACK",
            ForkImpact.WARNING,
            "saturated with a slow subscriber",
            "saturated: the other subscribers fell behind too. Their latency grows with the fork's duration, so values and ratios are lower bounds");

    private static final ForkFinding SLOW_SUBSCRIBER_HIDDEN = new ForkFinding(
            "SLOW_SUBSCRIBER_HIDDEN",
            ForkImpact.WARNING,
            "slow subscriber hidden",
            "buffers hid the slow subscriber, so its lasting effect is unknown; use longer forks (-- -r 10s), larger messages or smaller buffers");

    private final FanOutLoad load;
    private final int subscribers;
    private final long minWarmUpNs =
            AdaptiveWarmUp.minOpenLoopNs(fixture.transport().effectiveSettings());
    private boolean hasWarmUpStarted;
    private boolean isMeasuring;

    private FanOutTrial(final BenchmarkFixture fixture, final FanOutParams params, final double maxIterationSeconds) {
        super(fixture);
        this.subscribers = params.subscribers();
        final FanOutSettings settings = params.settingsFor(fixture.transport());
        this.load = fixture.register(
                new FanOutLoad(fixture.scheduledClientContext(params.publisher()), settings, maxIterationSeconds));
        verify();
    }

    /**
     * Starts the client and the server, connects, and verifies the full payload of some messages.
     *
     * @param maxIterationSeconds the duration of the longest iteration.
     * @return the trial, which the caller must close.
     * @throws TransportException if setup fails; nothing is left running.
     */
    public static FanOutTrial open(
            final TrialSettings settings, final FanOutParams params, final double maxIterationSeconds) {
        MultiConnectionParams.checkConnectionCount(
                MultiConnectionParams.SUBSCRIBERS, params.subscribers(), settings.server());
        return open(settings, fixture -> new FanOutTrial(fixture, params, maxIterationSeconds));
    }

    @Override
    public void beginIteration() {
        fixture.warmUp(this::beginWarmUpWindow, () -> load.publishEarly() + 1, load::discard, minWarmUpNs);
        load.begin(MessageCheck.SEQUENCE);
        fixture.beginIteration();
    }

    private void beginWarmUpWindow() {
        if (!hasWarmUpStarted) {
            hasWarmUpStarted = true;
            load.warmUpBackPressure();
        }
        load.begin(MessageCheck.SEQUENCE);
    }

    /** Publishes one message at its intended send time, and returns its sequence number. */
    public long publish() {
        return load.publish();
    }

    @Override
    public void endIteration() {
        load.finish();
        fixture.stopMeter();
        final FanOutReport report = load.report();
        IterationMetrics.ofOpenLoop(
                        report.lastCopy(), fixture.costMetrics(report.counts().accepted(), Double.NaN))
                .withCounts(report.counts())
                .with(Metrics.RECEIVER, report.anyCopy())
                .with(List.of(
                        SecondaryMetric.count(FanOutMetrics.MISSING_COPIES.id(), (double) report.missingCopies()),
                        SecondaryMetric.mean(Counter.SUBSCRIBERS.metric(), subscribers),
                        SecondaryMetric.mean(FanOutMetrics.DELIVERY_RATE, report.deliveredPerSecond())))
                .with(fixture.saturationMetrics(report.lastCopy(), false))
                .with(report.slow().map(FanOutTrial::metrics).orElse(List.of()))
                .publish();
        if (isMeasuring) {
            report.slow()
                    .ifPresent(
                            slow -> checkSlowSubscriber(slow, report.lastCopy().standingQueueFraction()));
        }
        fixture.endIteration();
    }

    /** Sets whether the following iterations are measured. A warm-up iteration reports no findings. */
    void setMeasuring(final boolean isMeasured) {
        isMeasuring = isMeasured;
    }

    private void checkSlowSubscriber(final SlowSubscriberReport slow, final double othersQueueFraction) {
        final boolean areOthersBehind = othersQueueFraction > Saturation.MAX_STANDING_QUEUE;
        if (areOthersBehind && slow.isLossless()) {
            fixture.report().add(HELD_BACK);
        } else if (!areOthersBehind
                && slow.standingQueueFraction() > Saturation.MAX_STANDING_QUEUE
                && slow.lost() == 0) {
            fixture.report().add(SLOW_SUBSCRIBER_HIDDEN);
        }
    }

    private static List<SecondaryMetric> metrics(final SlowSubscriberReport slow) {
        return List.of(
                SecondaryMetric.mean(FanOutMetrics.SLOW_RATE, slow.ratePerSecond()),
                SecondaryMetric.count(FanOutMetrics.SLOW_BACKLOG.id(), (double) slow.backlog()),
                SecondaryMetric.count(FanOutMetrics.SLOW_LOST.id(), (double) slow.lost()),
                SecondaryMetric.mean(
                        slow.isLossless() ? Metrics.BLOCKING_QUEUE : FanOutMetrics.SLOW_LOSSY_QUEUE,
                        slow.standingQueueFraction()));
    }

    @Override
    protected void verify() {
        load.verify(VERIFIED_MESSAGES);
    }
}
