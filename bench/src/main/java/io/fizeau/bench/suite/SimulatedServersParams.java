package io.fizeau.bench.suite;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.JvmNotes;
import io.fizeau.bench.fork.fixture.WarmUp;
import io.fizeau.bench.jmh.Figure;
import io.fizeau.bench.jmh.LatencyFigures;
import io.fizeau.bench.protocol.ForkFiles;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.suite.balance.BalancedLoop;
import io.fizeau.bench.suite.balance.Outcome;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Sends;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * The parameters of suites with simulated servers. These hold each request for its service time and use no processor for it, so ten of them
 * run on one thread.
 */
@State(Scope.Thread)
public abstract class SimulatedServersParams extends BaseBenchmark.Pinned {
    /** The transport's spec string. */
    @Param("tcp-nio")
    public String transport;

    /** How many servers there are. */
    @Param("10")
    public int servers;

    /** How long a server works on a request: constant:1ms, exponential:1ms, or bimodal:1ms/10ms. */
    @Param("exponential:1ms")
    public String service;

    /** The length of each message in bytes. */
    @Param("32")
    public int messageBytes;

    BalancedLoop loop;
    private CpuSet allowed;
    private int iterations;
    private List<Figure> warmUpMetrics = List.of();

    /**
     * Checks what a row says of simulated servers, before anything is measured.
     *
     * @param params of any row.
     * @throws TransportException if a server, a policy, a load or a service time cannot be.
     */
    public static void check(final Map<String, String> params) {
        if (!params.containsKey("servers") || !params.containsKey("load")) {
            return;
        }
        try {
            new BalancedLoop.Settings(
                    params.getOrDefault("policy", "random"),
                    Collections.nCopies(Integer.parseInt(params.get("servers")), 1.0),
                    1,
                    0,
                    ServiceTime.parse(params.getOrDefault("service", "none")),
                    Double.parseDouble(params.get("load")),
                    Integer.parseInt(params.get("messageBytes")),
                    0);
        } catch (final NumberFormatException e) {
            throw TransportException.badRequest(
                    "servers=" + params.get("servers") + " and load=" + params.get("load") + " must be numbers", e);
        }
    }

    /** Starts the servers, and connects to each. */
    final void open(
            final String policy,
            final int clients,
            final long staleNs,
            final double load,
            final double slownessOfFirst) {
        allowed = CpuAffinity.allowed();
        final CpuPlacement placement = CpuPlacement.choose(clientCpu, serverCpu, allowed);
        final CpuSet serving = CpuSet.of(placement.server(), allowed);
        final List<Double> slowness = new ArrayList<>(Collections.nCopies(servers, 1.0));
        slowness.set(0, slownessOfFirst);
        loop = new BalancedLoop(
                Transports.installed()
                        .resolve(TransportSpec.parse(transport)
                                .with(
                                        CommonOptions.SENDS.name(),
                                        Sends.GATHERED.name().toLowerCase(Locale.ROOT))),
                new BalancedLoop.Settings(
                        policy,
                        slowness,
                        clients,
                        staleNs,
                        ServiceTime.parse(service),
                        load,
                        messageBytes,
                        System.nanoTime()),
                new PinnedThreads("balancing", serving),
                error -> System.err.println(TransportException.textOf(error)));
        final Map<String, String> notes = JvmNotes.of("client");
        notes.putAll(loop.serverNotes());
        BenchProperties.read().notes().ifPresent(path -> ForkFiles.write(path, notes));
        placement.client().ifPresent(cpu -> CpuAffinity.set(CpuSet.of(cpu)));
    }

    /** Starts an iteration's phase. The adaptive warm-up precedes the second one. */
    final void begin() {
        if (iterations++ == 1) {
            warmUpMetrics = WarmUp.runInProcess(loop::begin, loop::next, loop::finish);
        }
        loop.begin();
    }

    /** Leaves what became of the requests, and more. */
    final void leave(final Outcome outcome, final List<Figure> more) {
        final List<Figure> figures = new ArrayList<>(List.of(
                Figure.mean(Metrics.MEAN_RESPONSE_TIME, outcome.latencies().meanNs()),
                Figure.mean("balancing:expected", outcome.expectedNs(), "ns"),
                Figure.mean("balancing:load", loop.load(), "share"),
                Figure.mean("balancing:late", loop.latenessNs(), "ns")));
        figures.addAll(more);
        figures.addAll(warmUpMetrics);
        LatencyFigures.ofClosed(outcome.latencies(), figures).leave();
    }

    /** Closes all. */
    @TearDown(Level.Trial)
    public void close() {
        loop.close();
        CpuAffinity.set(allowed);
    }
}
