package io.fizeau.studies.balancing;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.DriverCpus;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.fork.fixture.AdaptiveWarmUp;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.protocol.ForkReport;
import io.fizeau.bench.suite.PinnedBenchmark;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.SendMode;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.Notes;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;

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

    LoadBalancingSettings settings;
    LoadBalancingLoop loop;
    private CpuSet allowedCpus;
    private int iterationCount;
    private List<SecondaryMetric> warmUpMetrics = List.of();

    /** Starts the servers, and connects to each. */
    final void openPool(final BenchmarkParams params) {
        settings = LoadBalancingSettings.of(paramValues(params), System.nanoTime());
        allowedCpus = CpuAffinity.allowed();
        final CpuPlacement placement = CpuPlacement.choose(clientCpu, serverCpu, allowedCpus);
        final CpuSet servingCpus = CpuSet.of(placement.server(), allowedCpus);
        loop = new LoadBalancingLoop(
                Transports.installed()
                        .resolve(TransportSpec.parse(transport)
                                .with(
                                        CommonOptions.SENDS.name(),
                                        SendMode.BATCHED.name().toLowerCase(Locale.ROOT))),
                settings,
                new PinnedThreads("balancing", servingCpus, new DriverCpus(placement.listedCpus(), servingCpus)),
                error -> System.err.println(TransportException.messageOf(error)));
        final ForkReport report = new ForkReport();
        report.putAll(loop.serverNotes());
        report.put(Notes.WAITS.client(), loop.idleMode().name().toLowerCase(Locale.ROOT));
        report.write();
        loop.setFindingListener(report::add);
        placement.client().ifPresent(cpu -> CpuAffinity.set(CpuSet.of(cpu)));
    }

    /** Starts an iteration's phase. The adaptive warm-up runs before the second iteration. */
    final void beginPhase(final IterationParams iteration) {
        if (iterationCount++ == 1) {
            warmUpMetrics = AdaptiveWarmUp.runInProcess(() -> loop.begin(0), loop::sendNext, loop::finish);
        }
        loop.begin((long) (QueueTimes.LEAD_IN_FRACTION * iteration.getTime().convertTo(TimeUnit.NANOSECONDS)));
    }

    /** Returns the settings with the load that reaches the servers. */
    LoadBalancingSettings atServers() {
        return settings;
    }

    /** Publishes the metrics of the result, followed by the extra metrics. */
    final void publishMetrics(
            final IterationParams iteration, final BalancingResult result, final List<SecondaryMetric> extraMetrics) {
        final long neededSeconds = QueueTimes.of(atServers(), result.requestsByServer())
                .iteration()
                .toSeconds();
        final List<SecondaryMetric> metrics = new ArrayList<>(List.of(
                SecondaryMetric.mean(
                        BalancingSuites.MEAN_RESPONSE_TIME,
                        result.latencies().count() == 0
                                ? Double.NaN
                                : result.latencies().meanNs()),
                SecondaryMetric.mean(Metrics.STANDING_QUEUE, result.standingQueueFraction()),
                SecondaryMetric.mean("balancing:scheduleLag", loop.scheduleLagNs(), "ns")));
        if (settings.fault() == ServerFault.NONE) { // both assume equal servers
            metrics.add(SecondaryMetric.mean("balancing:expected", result.expectedNs(), "ns"));
            metrics.add(SecondaryMetric.mean("balancing:load", loop.utilization(), "fraction"));
        }
        if (iteration.getTime().convertTo(TimeUnit.SECONDS) < neededSeconds) {
            metrics.add(SecondaryMetric.mean(WarmUpMetrics.NEEDED_TIME, (double) neededSeconds, "s"));
        }
        metrics.addAll(extraMetrics);
        metrics.addAll(warmUpMetrics);
        IterationMetrics.ofCostMetrics(metrics)
                .with(IterationMetrics.RESPONSE, result.latencies())
                .with(IterationMetrics.SCHEDULE_LAG, loop.drainClientLag())
                .publish();
    }

    /** Closes the clients and servers, and restores the CPU affinity. */
    @TearDown(Level.Trial)
    public void close() {
        loop.close();
        CpuAffinity.set(allowedCpus);
    }
}
