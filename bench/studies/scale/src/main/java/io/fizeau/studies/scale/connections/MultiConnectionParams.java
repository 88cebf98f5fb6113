package io.fizeau.studies.scale.connections;

import io.fizeau.bench.common.host.OpenFiles;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuRequest;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.fixture.ThreadLayout;
import io.fizeau.bench.fork.fixture.TrialHost;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.suite.RowRequest;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.HashMap;
import java.util.Map;

/** The parameter names and limits of the multi-connection benchmarks. */
public final class MultiConnectionParams {
    /** The maximum connections per trial. All share one address pair, so each needs its own local port. */
    public static final int MAX_CONNECTIONS = 20_000;

    /** The maximum number of client threads. */
    public static final int MAX_THREADS = 64;

    /** The parameter for the number of echo connections. */
    public static final String CONNECTIONS = "connections";

    /** The parameter for the fan-out: the number of connections that receive each message. */
    public static final String SUBSCRIBERS = "subscribers";

    /** The parameter for the number of concurrent connection setups. */
    public static final String IN_FLIGHT = "inFlight";

    private static final String CLIENT_THREADS = "clientThreads";

    private MultiConnectionParams() {}

    /**
     * Returns the spec for a multi-connection benchmark. Adds {@code threading=internal} if the transport needs a
     * polling thread per connection, supports internal threads, and the spec does not set the threading mode.
     */
    public static String specFor(final String spec) {
        return specFor(spec, Transports.installed());
    }

    private static String specFor(final String spec, final Transports registry) {
        return OpenLoopParams.withInternalThreads(
                spec, registry, guarantees -> guarantees.ioModel().isThreadPerConnection());
    }

    /** Returns the client's {@link CpuRequest}. Several threads are not pinned by default. */
    static String clientCpu(final String request, final int threadCount) {
        return threadCount > 1 && request.equals(CpuPlacement.AUTO) ? CpuPlacement.NONE : request;
    }

    /** Returns the CPUs and wait strategies of a valid row of {@link ConnectionBenchmark}. */
    public static ThreadLayout threadLayout(final RowRequest row, final TrialHost host) {
        final Map<String, String> params = new HashMap<>(row.params());
        final int threadCount = (int) parseWithin(params, CLIENT_THREADS, MAX_THREADS);
        params.computeIfPresent(CpuRequest.CLIENT, (name, request) -> clientCpu(request, threadCount));
        final String spec = params.getOrDefault(SuiteDescriptor.TRANSPORT, "");
        final boolean isConcurrent = params.containsKey(CONNECTIONS) || params.containsKey(IN_FLIGHT);
        return ThreadLayout.ofRow(params, isConcurrent ? specFor(spec, row.registry()) : spec, row.registry(), host)
                .withClientThreads(threadCount);
    }

    /**
     * Validates the parameters of a row before the run. Ignores absent parameters.
     *
     * @throws TransportException if a parameter is out of range.
     */
    public static void check(final Map<String, String> params) {
        final String server = params.getOrDefault("server", TrialSettings.PROCESS);
        checkFileDescriptorLimit(subscribers(params), server);
        checkFileDescriptorLimit(parseWithin(params, IN_FLIGHT, MAX_CONNECTIONS), server);
        check(
                parseWithin(params, CONNECTIONS, MAX_CONNECTIONS),
                parseWithin(params, CLIENT_THREADS, MAX_THREADS),
                server);
    }

    /** Returns the number of subscribers of a row, or 1 if it has no such parameter. */
    public static int subscribers(final Map<String, String> params) {
        return (int) parseWithin(params, SUBSCRIBERS, MAX_CONNECTIONS);
    }

    static void check(final long connections, final long threads, final String server) {
        TransportException.requireInRange(CLIENT_THREADS, threads, 1, MAX_THREADS);
        checkConnectionCount(CONNECTIONS, connections, server);
        if (connections < threads) {
            throw TransportException.badRequest("connections=" + connections + " must be at least clientThreads="
                    + threads + ": each thread needs a connection");
        }
    }

    /** Throws {@link TransportException} if a count is out of range, or exceeds the limit on open files. */
    public static void checkConnectionCount(final String name, final long connections, final String server) {
        TransportException.requireInRange(name, connections, 1, MAX_CONNECTIONS);
        checkFileDescriptorLimit(connections, server);
    }

    private static void checkFileDescriptorLimit(final long connections, final String server) {
        OpenFiles.limitError(connections, server.equals(TrialSettings.THREAD) ? 2 : 1)
                .ifPresent(error -> {
                    throw TransportException.badRequest(error);
                });
    }

    private static long parseWithin(final Map<String, String> params, final String name, final int max) {
        final long value = OpenLoopParams.parseLong(params, name, 1);
        TransportException.requireInRange(name, value, 1, max);
        return value;
    }
}
