package io.fizeau.studies.scale.connections;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.Trial;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.core.error.TransportException;

/** A trial that continuously opens and closes connections. Confined to the benchmark thread. */
public final class ConnectionSetupTrial extends Trial {
    /** The label of the distribution of the client-side connect time. */
    public static final String CONNECT_TIME_LABEL = "opened";

    private static final int VERIFIED_CONNECTIONS = 20;

    private final ConnectionSetupLoad setupLoad;

    private ConnectionSetupTrial(final BenchmarkFixture fixture, final int concurrentSetups) {
        super(fixture);
        this.setupLoad =
                fixture.register(new ConnectionSetupLoad(fixture.client().context(1), concurrentSetups));
        setupLoad.advance(VERIFIED_CONNECTIONS);
    }

    /**
     * Starts the client and the server, and verifies a few connections.
     *
     * @param concurrentSetups the number of concurrent connection setups.
     * @return the trial, which the caller must close.
     * @throws TransportException if setup fails; nothing is left running.
     */
    public static ConnectionSetupTrial open(final TrialSettings settings, final int concurrentSetups) {
        MultiConnectionParams.checkConnectionCount(
                MultiConnectionParams.IN_FLIGHT, concurrentSetups, settings.server());
        return open(settings, fixture -> new ConnectionSetupTrial(fixture, concurrentSetups));
    }

    @Override
    public void beginIteration() {
        fixture.warmUp(setupLoad::reset, () -> setupLoad.advance(1), () -> {}, 0);
        setupLoad.reset();
        fixture.startMeters();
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
        final LatencyDistribution firstResponseTimes = setupLoad.drainFirstResponseTimes();
        IterationMetrics.ofClosedLoop(firstResponseTimes, fixture.report(firstResponseTimes.count(), Double.NaN))
                .with(CONNECT_TIME_LABEL, setupLoad.drainConnectTimes())
                .publish();
    }

    @Override
    protected void verify() {
        // Nothing to do: the full payload of every response is verified.
    }
}
