package io.fizeau.bench.jmh;

import io.fizeau.bench.common.latency.Disturbance;
import io.fizeau.bench.common.latency.LatencyBin;
import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.results.run.TimelineBin;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Combines the latencies and the disturbances of an iteration into the lines of a timeline file. Stateless. */
final class Timelines {
    private static final long NS_PER_US = 1000;

    private Timelines() {}

    /**
     * Returns the bins in chronological order. Disturbances before the first and after the last message are omitted.
     *
     * @param latencies the bins of one or more recorders, in any order.
     * @param epochOffsetNs the time since 1970 minus {@link System#nanoTime()}.
     */
    static List<TimelineBin> of(
            final List<LatencyBin> latencies, final List<Disturbance> disturbances, final long epochOffsetNs) {
        final long widthNs =
                latencies.stream().mapToLong(LatencyBin::widthNs).max().orElse(1);
        final long firstNs =
                latencies.stream().mapToLong(LatencyBin::startNs).min().orElse(Long.MAX_VALUE);
        final long endNs = latencies.stream()
                .mapToLong(bin -> bin.startNs() + bin.widthNs() + bin.maxNs())
                .max()
                .orElse(Long.MIN_VALUE);
        final Map<Long, List<LatencyBin>> latenciesByStart =
                latencies.stream().collect(Collectors.groupingBy(bin -> bin.startNs() & -widthNs));
        final Map<Long, Map<DisturbanceKind, List<Long>>> disturbancesByStart = disturbances.stream()
                .filter(disturbance -> disturbance.endNs() > firstNs && disturbance.startNs() < endNs)
                .map(disturbance -> new Disturbance(
                        disturbance.kind(), Math.max(firstNs, disturbance.startNs()), disturbance.endNs()))
                .collect(Collectors.groupingBy(
                        disturbance -> disturbance.startNs() & -widthNs,
                        Collectors.groupingBy(
                                Disturbance::kind, Collectors.mapping(Disturbance::durationNs, Collectors.toList()))));
        return Stream.concat(latenciesByStart.keySet().stream(), disturbancesByStart.keySet().stream())
                .distinct()
                .sorted()
                .map(startNs -> {
                    final List<LatencyBin> bins = latenciesByStart.getOrDefault(startNs, List.of());
                    final long count =
                            bins.stream().mapToLong(LatencyBin::count).sum();
                    return new TimelineBin(
                            (startNs + epochOffsetNs) / NS_PER_US,
                            widthNs / NS_PER_US,
                            count,
                            bins.stream().mapToLong(LatencyBin::sumNs).sum() / Math.max(1, count),
                            bins.stream().mapToLong(LatencyBin::maxNs).max().orElse(0),
                            disturbancesByStart.getOrDefault(startNs, Map.of()));
                })
                .toList();
    }
}
