package io.fizeau.studies.balancing;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.fork.fixture.AdaptiveWarmUp;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.protocol.ForkReport;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.suite.PinnedBenchmark;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.SendMode;
import io.fizeau.results.run.ForkFinding;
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
 * The parameters of suites with simulated servers. Such a server delays each request by its service time without using
 * CPU, so ten servers can run on one thread.
 */
@State(Scope.Thread)
public abstract class SimulatedServersParams extends PinnedBenchmark {
    /** The transport's spec string. */
    @Param("tcp-nio")
    public String transport;

    /** The number of servers. */
    @Param("10")
    public int servers;

    /** The service time: constant:1ms, exponential:1ms, or bimodal:1ms/10ms. */
    @Param("exponential:1ms")
    public String service;

    /** The length of each message in bytes. */
    @Param("32")
    public int messageBytes;

    LoadBalancingLoop loop;
    private CpuSet allowedCpus;
    private int iterationCount;
    private List<SecondaryMetric> warmUpMetrics = List.of();

    /**
     * Validates a row's simulated-server parameters, if it has any, before the run starts.
     *
     * @throws TransportException if the server count, policy, load or service time is invalid.
     */
    public static void validate(final Map<String, String> params) {
        if (!params.containsKey("servers") || !params.containsKey("load")) {
            return;
        }
        try {
            new LoadBalancingSettings(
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
            final int clientCount,
            final long maxStalenessNs,
            final double load,
            final double firstServerSlowdown) {
        allowedCpus = CpuAffinity.allowed();
        final CpuPlacement placement = CpuPlacement.choose(clientCpu, serverCpu, allowedCpus);
        final CpuSet servingCpus = CpuSet.of(placement.server(), allowedCpus);
        final List<Double> slowdowns = new ArrayList<>(Collections.nCopies(servers, 1.0));
        slowdowns.set(0, firstServerSlowdown);
        loop = new LoadBalancingLoop(
                Transports.installed()
                        .resolve(TransportSpec.parse(transport)
                                .with(
                                        CommonOptions.SENDS.name(),
                                        SendMode.BATCHED.name().toLowerCase(Locale.ROOT))),
                new LoadBalancingSettings(
                        policy,
                        slowdowns,
                        clientCount,
                        maxStalenessNs,
                        ServiceTime.parse(service),
                        load,
                        messageBytes,
                        System.nanoTime()),
                new PinnedThreads("balancing", servingCpus),
                error -> System.err.println(TransportException.messageOf(error)));
        final ForkReport report = new ForkReport();
        report.putAll(loop.serverNotes());
        report.put("clientWaits", loop.idleMode().name().toLowerCase(Locale.ROOT));
        report.write();
        loop.setDeliveryFaultListener(description -> report.add(ForkFinding.deliveryFault(description)));
        placement.client().ifPresent(cpu -> CpuAffinity.set(CpuSet.of(cpu)));
    }

    /** Starts an iteration's phase. The adaptive warm-up runs before the second iteration. */
    final void beginPhase() {
        if (iterationCount++ == 1) {
            warmUpMetrics = AdaptiveWarmUp.runInProcess(loop::begin, loop::sendNext, loop::finish);
        }
        loop.begin();
    }

    /** Publishes the metrics of the result, followed by the extra metrics. */
    final void publishMetrics(final BalancingResult result, final List<SecondaryMetric> extraMetrics) {
        final List<SecondaryMetric> metrics = new ArrayList<>(List.of(
                SecondaryMetric.mean(
                        BalancingSuites.MEAN_RESPONSE_TIME, result.latencies().meanNs()),
                SecondaryMetric.mean("balancing:expected", result.expectedNs(), "ns"),
                SecondaryMetric.mean("balancing:load", loop.utilization(), "fraction"),
                SecondaryMetric.mean("balancing:scheduleLag", loop.scheduleLagNs(), "ns")));
        metrics.addAll(extraMetrics);
        metrics.addAll(warmUpMetrics);
        IterationMetrics.ofClosedLoop(result.latencies(), metrics).publish();
    }

    /** Closes the clients and servers, and restores the CPU affinity. */
    @TearDown(Level.Trial)
    public void close() {
        loop.close();
        CpuAffinity.set(allowedCpus);
    }
}
