package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.fixture.IterationTimes;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.fixture.ThreadLayout;
import io.fizeau.bench.fork.fixture.TrialHost;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.fork.load.ArrivalPattern;
import io.fizeau.bench.fork.recovery.LossPattern;
import io.fizeau.bench.suite.RowRequest;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.SuiteTimes;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostMemory;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.suite.ChartMetric;
import io.fizeau.results.suite.DefaultBaseline;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteChart;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.suite.SuiteTotal;
import io.fizeau.studies.scale.connections.MultiConnectionParams;
import io.fizeau.transports.aeron.DriverDirectories;
import io.fizeau.transports.link.ImpairedHop;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import io.fizeau.transports.multicast.MulticastOptions;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The suite of {@link FanOutBenchmark}. */
public final class FanOutSuite extends Suite {
    private static final String SENDER = "Sender, per message";
    private static final String RECOVERY = "Per lost packet";
    private static final String BAD = "Bad subscriber";

    /** Each driver takes about 2 MB of the fork's heap and direct memory. */
    private static final int MAX_DRIVERS = 128;

    /** The most that recent kernels buffer for a slow TCP reader: the maxima of tcp_rmem and tcp_wmem. */
    private static final double BUFFERED_BYTES = (32 + 4) << 20;

    /** Five of the bursts in which flow control releases a backlog. */
    private static final double HELD_BACK_BYTES = 5 * (64 << 10);

    private static final long HELD_BACK_SECONDS = 5;
    private static final long MAX_SECONDS = 30;
    private static final int ROUND_TRIPS_PER_LOSS = 10;
    private static final Duration TIME_PER_LOSS = Duration.ofMillis(300);

    /** Creates the suite. */
    public FanOutSuite() {
        super(SuiteDescriptor.builder("fanout", "FanOutBenchmark.published", "Fan-out")
                .messageLatency()
                .diagnosed()
                .loop(LoadModel.OPEN)
                .compares(SuiteDescriptor.TRANSPORT, SlowSubscription.PARAMETER)
                .baseline(DefaultBaseline.WITHOUT_QUALIFIERS)
                .scenario(
                        FanOutParams.IMPAIRED.name(),
                        MultiConnectionParams.SUBSCRIBERS,
                        SlowSubscription.PARAMETER,
                        FanOutParams.PATTERN,
                        FanOutParams.SHARED_DRIVER.name())
                .scenarioLabel(FanOutParams.IMPAIRED.name(), "shared", "")
                .scenarioLabel(FanOutParams.IMPAIRED.name(), "each", "on the path of each subscriber")
                .scenarioLabel(FanOutParams.IMPAIRED.name(), "one", "on the path of one more subscriber")
                .scenarioLabel(FanOutParams.PATTERN, SuiteDescriptor.NONE, "")
                .scenarioLabel(FanOutParams.SHARED_DRIVER.name(), "false", "")
                .primary(Metrics.P50, Metrics.P99, FanOutMetrics.DELIVERY_RATE)
                .table(
                        "Fan-out: latency from the intended send time to the last healthy subscriber; any: to a given one; delivered: messages that reached all of them;"
                                + " missing: messages/copies that did not, counted as the deadline. Sender: CPU time without empty polls, and TCP or UDP payload."
                                + " Counts are sums over the forks.",
                        SuiteColumn.of("delivered", FanOutMetrics.DELIVERY_RATE),
                        SuiteColumn.of("any p50", Metrics.percentile(Metrics.RECEIVER + ":p50")),
                        SuiteColumn.of("missing", Metrics.MISSING, FanOutMetrics.MISSING_COPIES),
                        SuiteColumn.of("CPU time", FanOutMetrics.SENDER_CPU).inTable(SENDER),
                        SuiteColumn.of("bytes", FanOutMetrics.SENDER_BYTES).inTable(SENDER),
                        SuiteColumn.of(FanOutMetrics.RECOVERY_TIME).inTable(RECOVERY),
                        SuiteColumn.of("NAKs", FanOutMetrics.NAKS_PER_LOSS).inTable(RECOVERY),
                        SuiteColumn.of("retransmissions", FanOutMetrics.RETRANSMISSIONS_PER_LOSS)
                                .inTable(RECOVERY),
                        SuiteColumn.of("losses", FanOutMetrics.LOSSES).inTable(RECOVERY),
                        SuiteColumn.of("consumed", FanOutMetrics.BAD_RATE).inTable(BAD),
                        SuiteColumn.of("backlog", FanOutMetrics.BAD_BACKLOG).inTable(BAD),
                        SuiteColumn.of("lost", FanOutMetrics.BAD_LOST).inTable(BAD),
                        SuiteColumn.of("gaps", FanOutMetrics.BAD_GAPS).inTable(BAD),
                        SuiteColumn.of("disconnects", FanOutMetrics.BAD_DISCONNECTS)
                                .inTable(BAD),
                        SuiteColumn.of("max silence", FanOutMetrics.BAD_SILENCE).inTable(BAD))
                .total(new SuiteTotal(
                        "setup",
                        FanOutMetrics.SHARED_THREAD,
                        "With threading=caller, one thread polls all subscribers in turn, which adds latency."))
                .chart(bySubscribers("p50 to the last subscriber", Metrics.P50))
                .chart(bySubscribers("sender's CPU time per message", FanOutMetrics.SENDER_CPU))
                .chart(bySubscribers("sender's bytes per message", FanOutMetrics.SENDER_BYTES))
                .chart(SuiteChart.bars(
                                "bad-subscriber",
                                "delivered messages per second",
                                new ChartMetric("healthy subscribers", FanOutMetrics.DELIVERY_RATE, "no steady rate"),
                                ChartMetric.of("bad subscriber", FanOutMetrics.BAD_RATE))
                        .withDescription("If both bars are short, flow control makes all wait for the slow or lossy"
                                + " subscriber. If only its own is, it has a backlog or lost messages."))
                .build());
    }

    private static SuiteChart bySubscribers(final String quantity, final Metric metric) {
        return SuiteChart.trend("subscribers", quantity, metric, MultiConnectionParams.SUBSCRIBERS)
                .withLinearAxes()
                .withDescription("The slope is the cost of one more subscriber.");
    }

    @Override
    public boolean usesGroupSend() {
        return true;
    }

    /** The publisher has one port. The subscribers share it, or the port of a multicast group, or each has its own. */
    @Override
    public int portsPerHost(
            final Map<String, String> params, final ConfiguredTransport transport, final int serverHostCount) {
        if (MulticastOptions.namedGroup(transport).isPresent()) {
            return 2;
        }
        final FanOutParams fanOut = FanOutParams.of(params);
        final boolean hasPortPerSubscriber = transport.listensOnClient()
                && (fanOut.hasDriverPerSubscriber(transport)
                        || transport.groupSupport().isSupported());
        return 1 + (hasPortPerSubscriber ? fanOut.subscribers() + (fanOut.slow().isPresent() ? 1 : 0) : 0);
    }

    /** The switch counts a packet as lost when it enters, and CoDel decides later. */
    @Override
    public Set<ImpairmentFeature> linkFeatures() {
        final Set<ImpairmentFeature> features = EnumSet.copyOf(super.linkFeatures());
        features.remove(ImpairmentFeature.AQM);
        return features;
    }

    @Override
    public boolean supportsLink(final LinkKind link, final Map<String, String> params) {
        return link.forwardsIpPackets();
    }

    @Override
    public Optional<String> unmetRequirement(final ConfiguredTransport transport) {
        return transport.guarantees().has(Guarantee.DUPLEX) ? Optional.empty() : Optional.of("a duplex transport");
    }

    /** A bad subscriber has no effect until its buffers are full. */
    @Override
    public SuiteTimes times(
            final NetworkPath path, final Map<String, String> params, final Optional<ConfiguredTransport> transport) {
        final SuiteTimes times = super.times(path, params, transport);
        final FanOutParams fanOut = FanOutParams.of(params);
        final double offeredPerSecond = fanOut.publisher().arrivals().ratePerSecond();
        final double slowPerSecond =
                fanOut.slow().map(SlowSubscription::ratePerSecond).orElse(offeredPerSecond);
        final long messageBytes = OpenLoopParams.parseLong(params, "messageBytes", 1);
        double seconds = fanOut.hop() == ImpairedHop.ONE && fanOut.pattern().isEmpty() ? HELD_BACK_SECONDS : 0;
        if (slowPerSecond < offeredPerSecond) {
            seconds = BUFFERED_BYTES / messageBytes / (offeredPerSecond - slowPerSecond)
                    + Math.max(HELD_BACK_SECONDS, HELD_BACK_BYTES / messageBytes / slowPerSecond);
        }
        final Duration measurement =
                times.preferred().measurement().plusSeconds(Math.min(MAX_SECONDS, Math.round(seconds)));
        final Duration timePerLoss =
                path.roundTrip().multipliedBy(ROUND_TRIPS_PER_LOSS).plus(TIME_PER_LOSS);
        return times.preferring(new IterationTimes(Duration.ZERO, measurement))
                .withIteration(timePerLoss.multipliedBy(fanOut.pattern().isEmpty() ? 0 : LossMeter.PLANTED_LOSSES));
    }

    @Override
    public Optional<ThreadLayout> threadLayout(final RowRequest row, final TrialHost host) {
        final FanOutParams params = FanOutParams.of(row.params());
        final String spec = params.specFor(row.params().getOrDefault(SuiteDescriptor.TRANSPORT, ""), row.registry());
        return Optional.of(
                ThreadLayout.ofRow(row.params(), spec, row.registry(), host).withOpenLoop(params.publisher()));
    }

    @Override
    public void validate(final RowRequest row) {
        TrialSettings.checkMessageBytes(row.params());
        final FanOutParams params = FanOutParams.of(row.params());
        final ConfiguredTransport transport = row.registry()
                .resolve(params.specFor(row.params().getOrDefault(SuiteDescriptor.TRANSPORT, ""), row.registry()));
        final FanOutSettings settings = params.settingsFor(transport);
        if (!row.isRemote()) {
            checkMemory(settings, transport);
            MultiConnectionParams.check(row.params());
        }
        rejectIf(
                params.hasDriverPerSubscriber(transport) && params.subscribers() > MAX_DRIVERS,
                "subscribers=" + params.subscribers() + " of "
                        + transport.transport().name()
                        + " do not fit into the memory of one JVM, because each has its own media driver: use at most "
                        + MAX_DRIVERS + ", or -p sharedDriver=true");
        checkLink(row.params(), params, settings);
        super.validate(row);
    }

    private static void checkMemory(final FanOutSettings settings, final ConfiguredTransport transport) {
        final long clientBytes = transport.transport().mappedBytesPerClient(transport.settings());
        final long availableBytes = Math.min(
                new HostMemory(HostFiles.ofThisHost()).availableBytes(),
                DriverDirectories.parent().toFile().getUsableSpace());
        // The publisher and the server's end of a group each take about as much as two subscribers.
        final long others = settings.receiverCount() - settings.subscribers() + 4L;
        final long maxSubscribers =
                clientBytes == 0 ? Long.MAX_VALUE : Math.max(0, availableBytes / clientBytes - others);
        rejectIf(
                settings.subscribers() > maxSubscribers,
                "subscribers=" + settings.subscribers() + " of "
                        + transport.transport().name() + " do not fit into memory: each maps " + (clientBytes >> 20)
                        + " MiB, and " + (availableBytes >> 20) + " MiB are available in " + DriverDirectories.parent()
                        + "; use at most " + maxSubscribers);
    }

    private static void checkLink(
            final Map<String, String> row, final FanOutParams params, final FanOutSettings settings) {
        final boolean hasLink = TrialImpairment.hasImpairmentParameter(row);
        rejectIf(
                !hasLink
                        && (params.hop() != ImpairedHop.SHARED
                                || params.pattern().isPresent()),
                "-p impaired and -p pattern need an emulated link: add --impair, such as --impair delay=5ms");
        rejectIf(
                hasLink && settings.receiverCount() > Link.MAX_RECEIVERS,
                "subscribers=" + params.subscribers() + " is too many: the emulated link connects " + Link.MAX_RECEIVERS
                        + ", including a bad one");
        if (params.pattern().isPresent()) {
            rejectIf(
                    params.slow().isPresent() || params.publisher().arrivals().pattern() != ArrivalPattern.CONSTANT,
                    "a planted loss needs a steady stream, so -p pattern cannot be combined with slowSubscriber or arrivals");
            LossPattern.check(row);
        }
    }

    private static void rejectIf(final boolean isInvalid, final String message) {
        if (isInvalid) {
            throw TransportException.badRequest(message);
        }
    }
}
