package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.fixture.AdaptiveWarmUp;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.Trial;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.fork.fixture.TrialTransport;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.suite.Metrics;
import io.fizeau.studies.scale.connections.MultiConnectionParams;
import io.fizeau.transports.link.ImpairedHop;
import java.util.List;
import java.util.Optional;

/** A trial with one publisher and many subscribers. Confined to the benchmark thread. */
public final class FanOutTrial extends Trial {
    private static final int VERIFIED_MESSAGES = 5;

    private final FanOutLoad load;
    private final FanOutParams params;
    private final int messageBytes;
    private final boolean sharesThread;
    private final SenderMeter senderMeter;
    private final Optional<LossMeter> lossMeter;
    private boolean hasWarmUpStarted;
    private boolean isMeasuring;

    private FanOutTrial(
            final BenchmarkFixture fixture,
            final FanOutParams params,
            final int messageBytes,
            final double maxIterationSeconds) {
        super(fixture);
        this.params = params;
        this.messageBytes = messageBytes;
        if (fixture.network().link().isEmpty()
                && (params.pattern().isPresent() || params.hop() != ImpairedHop.SHARED)) {
            throw TransportException.badRequest(
                    "pattern and impaired need an emulated link: use 'fizeau run --impair ...'");
        }
        final FanOutSettings settings = params.settingsFor(fixture.transport());
        final FanOutNetwork network = network(settings);
        this.sharesThread = !network.publisher().usesInternalThreads() && settings.receiverCount() > 1;
        this.load = new FanOutLoad(network, settings, maxIterationSeconds);
        fixture.register(load);
        fixture.client().setIdlePoll(load::keepAlive);
        if (params.hop() == ImpairedHop.ONE) {
            fixture.meters().traffic().excludeLinkFromDiagnosis();
        }
        this.senderMeter = new SenderMeter(fixture, load, messageBytes);
        this.lossMeter = fixture.network().link().map(link -> new LossMeter(fixture, link, load.observedStream()));
        verify();
    }

    /** The publisher connects to the server's own address, so its hop bypasses an emulated link. */
    private FanOutNetwork network(final FanOutSettings settings) {
        final Address server = fixture.server().address();
        final List<String> hosts = fixture.network()
                .link()
                .map(link -> link.fanOut(settings.receiverCount(), settings.hop()))
                .orElse(List.of());
        final ConfiguredTransport subscriberTransport =
                Transports.installed().resolve(FanOutParams.withoutDriverThreads(fixture.transport()));
        return new FanOutNetwork(
                fixture.client().scheduledContext(params.publisher()).withAddress(server),
                index -> hosts.isEmpty() ? server : new HostPort(hosts.get(index), ((HostPort) server).port()),
                params.hasDriverPerSubscriber(fixture.transport())
                        ? Optional.of(() -> fixture.client().openNode(subscriberTransport))
                        : Optional.empty());
    }

    /**
     * Starts the client and the server, connects, and verifies the full payload of some messages.
     *
     * @param maxIterationSeconds the duration of the longest iteration.
     * @return the trial, which the caller must close.
     * @throws TransportException if setup fails; nothing is left running.
     */
    static FanOutTrial open(final TrialSettings settings, final FanOutParams params, final double maxIterationSeconds) {
        MultiConnectionParams.checkConnectionCount(
                MultiConnectionParams.SUBSCRIBERS, params.subscribers(), settings.server());
        // The publisher has a connection too.
        return open(
                TrialTransport.withTerms(settings, params.subscribers() + 1),
                fixture -> new FanOutTrial(fixture, params, settings.messageBytes(), maxIterationSeconds));
    }

    @Override
    public void beginIteration() {
        fixture.warmUp(
                this::beginWarmUpWindow, () -> load.publishEarly() + 1, load::discard, AdaptiveWarmUp.MIN_OPEN_LOOP_NS);
        load.begin(MessageCheck.SEQUENCE);
        lossMeter.ifPresent(LossMeter::beginIteration);
        fixture.startMeters();
    }

    private void beginWarmUpWindow() {
        if (!hasWarmUpStarted) {
            hasWarmUpStarted = true;
            load.warmUpBackPressure();
        }
        load.beginWarmUp();
    }

    /** Publishes one message at its intended send time, and returns its sequence number. */
    public long publish() {
        return load.publish();
    }

    @Override
    public void endIteration() {
        load.finish();
        fixture.stopMeters();
        final FanOutReport report = load.report();
        fixture.meters().recountServerMessages();
        final List<SecondaryMetric> costs = fixture.report(report.counts().accepted(), Double.NaN);
        final Optional<BadSubscriberEffect> effect = report.bad()
                .map(bad -> BadSubscriberEffect.of(params, fixture.transport().guarantees(), report, bad, costs));
        final IterationMetrics metrics = IterationMetrics.ofOpenLoop(report.lastCopy(), costs)
                .withCounts(report.counts())
                .with(Metrics.RECEIVER, report.anyCopy())
                .with(List.of(
                        SecondaryMetric.count(FanOutMetrics.MISSING_COPIES.id(), (double) report.missingCopies()),
                        SecondaryMetric.count(FanOutMetrics.SHARED_THREAD.id(), sharesThread ? 1 : 0),
                        SecondaryMetric.mean(Counter.SUBSCRIBERS.metric(), params.subscribers()),
                        SecondaryMetric.mean(
                                FanOutMetrics.DELIVERY_RATE,
                                effect.map(BadSubscriberEffect::deliveredPerSecond)
                                        .orElse(report.deliveredPerSecond()))))
                .with(senderMeter.metrics(report))
                .with(fixture.meters().traffic().saturationMetrics(report.lastCopy()))
                .with(effect.map(BadSubscriberEffect::metrics).orElse(List.of()));
        if (isMeasuring) {
            effect.ifPresent(found -> found.findings().forEach(fixture.notes()::add));
        }
        metrics.with(lossMeter
                        .filter(meter -> isMeasuring)
                        .map(meter -> lossMetrics(meter, report))
                        .orElse(List.of()))
                .publish();
    }

    private List<SecondaryMetric> lossMetrics(final LossMeter meter, final FanOutReport report) {
        if (params.pattern().isPresent()) {
            return meter.plant(
                    params.pattern().get(),
                    params.packets(),
                    messageBytes,
                    params.publisher().deadlineNs());
        }
        final boolean keepsUp = report.bad()
                .filter(bad -> params.hop() == ImpairedHop.ONE)
                .map(bad -> bad.lost() == 0 && !hasBacklog(bad.standingQueueFraction()))
                .orElse(report.missingCopies() == 0
                        && !hasBacklog(report.lastCopy().standingQueueFraction()));
        return meter.ofIteration(keepsUp && fixture.transport().guarantees().has(Guarantee.ORDERED));
    }

    static boolean hasBacklog(final double standingQueueFraction) {
        return standingQueueFraction > Metrics.MAX_STANDING_QUEUE;
    }

    /** Sets whether the following iterations are measured. A warm-up iteration reports no findings. */
    void setMeasuring(final boolean isMeasured) {
        isMeasuring = isMeasured;
    }

    @Override
    protected void verify() {
        load.verify(fixture.network().verifiedMessages(VERIFIED_MESSAGES));
    }
}
