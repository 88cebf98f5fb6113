package io.fizeau.studies.scale.connections;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.Priming;
import io.fizeau.bench.fork.fixture.Trial;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.fork.fixture.TrialTransport;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.tls.engine.ResumptionCounts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.infra.IterationParams;

/** A trial that continuously opens and closes connections. Confined to the benchmark thread. */
public final class ConnectionSetupTrial extends Trial {
    /** The label of the distribution of the client-side connect time. */
    public static final String CONNECT_TIME_LABEL = "opened";

    /** The round trips from the connect to the first response; only over an emulated delay. */
    public static final Metric ROUND_TRIPS = Metric.descriptive("connection:roundTrips", "RTTs");

    /** The fraction of the TLS handshakes that resumed a session; only if the transport tries to. */
    public static final Metric RESUMED = Metrics.fraction("connection:resumed");

    private static final int VERIFIED_CONNECTIONS = 20;

    private static final int PROBE_CONNECTIONS = 3;
    private static final long MIN_PROBE_DELAY_MS = 20;
    private static final long MAX_PROBE_DELAY_MS = 200;
    private static final double MIN_RESUMED_FRACTION = 0.9;

    private final ConnectionSetupLoad setupLoad;
    private final int leadInConnections;
    private final double roundTrips;
    private final boolean isPrimed;
    private long earlierConnections; // written by beginIteration, as is the next field
    private ResumptionCounts resumptions = ResumptionCounts.current();

    private ConnectionSetupTrial(
            final BenchmarkFixture fixture, final int concurrentSetups, final IterationParams warmUp) {
        super(fixture);
        this.setupLoad =
                fixture.register(new ConnectionSetupLoad(fixture.client().context(1), concurrentSetups));
        // Concurrent setups start together, and tend to end in bursts. An iteration must start in one, as it ends in
        // one.
        this.leadInConnections = concurrentSetups == 1 ? 0 : concurrentSetups + 1;
        this.isPrimed = fixture.network().withImpairment(Impairment.NONE, () -> prime(warmUp));
        this.roundTrips = concurrentSetups == 1 && fixture.network().path().hasDelay() ? probeRoundTrips() : Double.NaN;
    }

    /** Returns whether the priming was complete. A fork without a report, as under JMH's own main class, could not mark a cold row. */
    private boolean prime(final IterationParams warmUp) {
        final long fixedMs = warmUp.getCount() * warmUp.getTime().convertTo(TimeUnit.MILLISECONDS);
        final boolean isWanted = Priming.precedes(Duration.ofMillis(fixedMs), BenchProperties.warmUpLimit())
                || (isEncrypted() && BenchProperties.read().notesFile().isEmpty());
        setupLoad.advance(VERIFIED_CONNECTIONS);
        final boolean isComplete = isWanted
                ? Priming.primeConnections(fixture, () -> setupLoad.advance(1))
                : fixture.prime(() -> {}, Priming.CONNECTIONS, Duration.ZERO); // complete only without C2
        setupLoad.drain();
        return isComplete;
    }

    private boolean isEncrypted() {
        return fixture.transport().guarantees().has(Guarantee.ENCRYPTED);
    }

    /** Counts the round trips by the time that a lossless delay adds. That delay is long compared with the work of a handshake. */
    private double probeRoundTrips() {
        final long undelayedNs = fixture.network().withImpairment(Impairment.NONE, this::fastestSetupNs);
        final long delayMs =
                Math.min(MAX_PROBE_DELAY_MS, MIN_PROBE_DELAY_MS + TimeUnit.NANOSECONDS.toMillis(undelayedNs));
        final long delayedNs =
                fixture.network().withImpairment(Impairment.parse("delay=" + delayMs + "ms"), this::fastestSetupNs);
        return Math.rint((double) (delayedNs - undelayedNs) / TimeUnit.MILLISECONDS.toNanos(2 * delayMs));
    }

    private long fastestSetupNs() {
        setupLoad.reset();
        setupLoad.advance(PROBE_CONNECTIONS);
        return setupLoad.drainFirstResponseTimes().percentileNs(0);
    }

    /**
     * Starts the client and the server, and verifies a few connections.
     *
     * @param concurrentSetups the number of concurrent connection setups.
     * @param warmUp JMH's warm-up iterations.
     * @return the trial, which the caller must close.
     * @throws TransportException if setup fails; nothing is left running.
     */
    public static ConnectionSetupTrial open(
            final TrialSettings settings, final int concurrentSetups, final IterationParams warmUp) {
        MultiConnectionParams.checkConnectionCount(
                MultiConnectionParams.IN_FLIGHT, concurrentSetups, settings.server());
        return open(
                TrialTransport.forShortConnections(settings, concurrentSetups),
                fixture -> new ConnectionSetupTrial(fixture, concurrentSetups, warmUp));
    }

    @Override
    public void beginIteration() {
        fixture.warmUp(setupLoad::reset, () -> setupLoad.advance(1), setupLoad::drain, 0);
        setupLoad.reset();
        earlierConnections = setupLoad.startedCount();
        resumptions = ResumptionCounts.current();
        fixture.startMeters();
        setupLoad.advance(leadInConnections);
        setupLoad.discardTimes();
    }

    /**
     * Blocks until the given number of additional connections has been opened, used and closed. A surplus carries
     * over to the next call.
     *
     * @return the cumulative number of connections.
     */
    public long advance(final int connections) {
        return setupLoad.advance(connections);
    }

    @Override
    public void endIteration() {
        fixture.stopMeters();
        setupLoad.drain();
        final double resumed = ResumptionCounts.current().resumedFractionSince(resumptions);
        if (!isWarmUp()) {
            checkHandshakes(resumed);
            setupLoad.outcomes().finding().ifPresent(fixture.notes()::add);
        }
        final LatencyDistribution firstResponseTimes = setupLoad.drainFirstResponseTimes();
        IterationMetrics.ofClosedLoop(firstResponseTimes, fixture.report(setupLoad.advance(0), Double.NaN))
                .with(CONNECT_TIME_LABEL, setupLoad.drainConnectTimes())
                .with(setupLoad.outcomes().metrics())
                .with(List.of(SecondaryMetric.mean(ROUND_TRIPS, roundTrips), SecondaryMetric.mean(RESUMED, resumed)))
                .publish();
    }

    private void checkHandshakes(final double resumedFraction) {
        if (!isPrimed && earlierConnections < Priming.CONNECTIONS && isEncrypted()) {
            fixture.notes()
                    .add(new ForkFinding(
                            "COLD_HANDSHAKES",
                            ForkImpact.DISTORTION,
                            "not warmed up",
                            "the warm-up had " + earlierConnections + " of the " + Priming.CONNECTIONS
                                    + " handshakes that the JIT compilers need: "
                                    + (BenchProperties.warmUpLimit().isZero()
                                            ? "use 'fizeau run' without a fixed warm-up"
                                            : "lengthen it with the key warmup of an experiment file")));
        }
        if (resumedFraction < MIN_RESUMED_FRACTION) {
            fixture.notes()
                    .add(
                            new ForkFinding(
                                    "NOT_RESUMED",
                                    ForkImpact.DISTORTION,
                                    "not resumed",
                                    "only " + NumberFormats.percent(resumedFraction)
                                            + " of the TLS sessions were resumed: the server needs resume=true too, and inFlight must be below 256"));
        }
    }

    @Override
    protected void verify() {
        // Nothing to do: the full payload of every response is verified.
    }
}
