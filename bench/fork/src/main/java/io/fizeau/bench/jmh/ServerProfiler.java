package io.fizeau.bench.jmh;

import io.fizeau.bench.server.ServerStatistics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * A JMH profiler that reports the server's costs as secondary results.
 *
 * <ul> <li>{@code server:messages}: the messages received in the iteration, including JMH's calls outside the timed
 * window.
 *   <li>{@code server:alloc.norm}: the bytes that the server threads allocated per message.
 *   <li>{@code server:cpu.norm}: the server's CPU time per message of the client, even if some never arrive; for a spinning
 *       thread, this is just the message interval.
 *   <li>{@code server:polls.useful}: the fraction of polls that did work, if threads spin; the remainder is their
 *       headroom. </ul>
 *
 * <p>Enable it with {@code -prof io.fizeau.bench.jmh.ServerProfiler}. It adds nothing if the server's statistics are
 * unavailable.
 */
public final class ServerProfiler implements InternalProfiler {
    @Override
    public String getDescription() {
        return "Server allocation and CPU time per message";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmarkParams, final IterationParams iterationParams) {
        ServerStatisticsHolder.take();
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmarkParams,
            final IterationParams iterationParams,
            final IterationResult result) {
        final ServerStatisticsHolder.Iteration iteration = ServerStatisticsHolder.take();
        if (iteration == null
                || iteration.statistics().messages() == 0
                || iteration.clientMessages() == 0
                || iterationParams.getType() != IterationType.MEASUREMENT) {
            return List.of();
        }
        final ServerStatistics statistics = iteration.statistics();
        final double cpuNs = (double) statistics.cpuNs() / iteration.clientMessages();
        final List<Result<?>> results = new ArrayList<>(List.of(
                new IntervalResult("server:messages", (double) statistics.messages(), "#", AggregationPolicy.SUM),
                new IntervalResult("server:cpu.norm", cpuNs, "ns/op", AggregationPolicy.AVG)));
        new Allocation(statistics.allocatedBytes(), statistics.messages())
                .perMessage("server:alloc.norm")
                .ifPresent(results::add);
        if (statistics.polls() > 0) {
            results.add(new IntervalResult(
                    "server:polls.useful",
                    (double) statistics.usefulPolls() / statistics.polls(),
                    "fraction",
                    AggregationPolicy.AVG));
        }
        return results;
    }
}
