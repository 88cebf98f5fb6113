package io.fizeau.results.metric;

import io.fizeau.results.metric.Measure.Direction;
import io.fizeau.results.run.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The measures that a row carries, by name. Times are in nanoseconds and rates per second, whatever unit JMH was told to write, so
 * that runs written in different units compare; a primary score in a unit that is neither keeps JMH's own.
 *
 * <ul>
 *   <li>{@code p50 p90 p99 p99.9 p99.99 max} (ns): raw, of the round trip of a closed loop, or of the response of an open loop, over all
 *       messages of the fork; uncertain in a fork with too few of them ({@link Percentile});
 *   <li>{@code mean} (ns): of the samples, where JMH kept no histogram of them;
 *   <li>{@code time} (ns): per operation, where JMH measured just its average;
 *   <li>{@code rate} (1/s): operations per second; of an open loop, messages sent per second, of which more is not better, because
 *       the load is offered;
 *   <li>{@code score}: any other primary metric, in JMH's unit;
 *   <li>each secondary metric of JMH under its own name and unit: counts as the sum over the iterations, percentiles as they were
 *       merged, all else as the median over the iterations.
 * </ul>
 *
 * <p>Stateless.
 */
public final class Measures {
    /** The name of the stall-corrected p99. A row has this metric only if it is a certain point value. */
    public static final String CORRECTED_P99 = "p99.corrected";

    private static final Set<String> BOUNDS_OF_P99 =
            Set.of(StallMetrics.CORRECTED + ":p99", StallMetrics.CORRECTED_LOW + ":p99");

    private static final String PER_SECOND = "1/s";

    /** What stands for the measures of a row of which no fork has a number, so that the row can still be named. */
    public static final Measure NOTHING = new Measure("(nothing)", "", Direction.NEITHER, fork -> Double.NaN);

    private Measures() {}

    /**
     * {@return the measures that at least one fork has a number for; the headline first, secondary metrics after those of the
     * primary}
     *
     * @param row any row, also of another project's benchmark.
     */
    public static List<Measure> of(final Row row) {
        final Map<String, Measure> found = new LinkedHashMap<>();
        primary(row).forEach(measure -> found.put(measure.name(), measure));
        secondary(row, CORRECTED_P99).ifPresent(measure -> found.put(measure.name(), measure));
        secondary(row).forEach(measure -> found.putIfAbsent(measure.name(), measure));
        return found.values().stream()
                .filter(measure -> isMeasured(row, measure))
                .toList();
    }

    /**
     * {@return the measure of that name, empty if no fork of the row has a number for it}
     *
     * @param row any row.
     * @param name of a measure.
     */
    public static Optional<Measure> find(final Row row, final String name) {
        return Stream.concat(primary(row).stream(), secondary(row, name).stream())
                .filter(measure -> measure.name().equals(name) && isMeasured(row, measure))
                .findFirst();
    }

    /** {@return what the row is about: the first of {@link #of}; empty if every fork failed} */
    public static Optional<Measure> headline(final Row row) {
        return primary(row).stream().filter(measure -> isMeasured(row, measure)).findFirst();
    }

    private static boolean isMeasured(final Row row, final Measure measure) {
        return row.okForks().stream().anyMatch(fork -> !Double.isNaN(measure.of(fork)));
    }

    private static List<Measure> primary(final Row row) {
        final List<Measure> measures = new ArrayList<>();
        if (OpenLoopMetrics.isOpenLoop(row)) {
            Percentile.POINTS.forEach(point -> measures.add(time(point, new Percentile("response", point))));
            measures.add(new Measure("rate", PER_SECOND, Direction.NEITHER, ForkMetrics::perSecond));
            return measures;
        }
        if (row.mode().equals("sample")) {
            Percentile.POINTS.forEach(point -> measures.add(time(point, new Percentile(Percentile.CLOSED, point))));
            // Without a histogram there is just the mean of each iteration.
            measures.add(time("mean", ForkMetrics::sampledMeanNs));
        } else if (!Double.isNaN(ForkMetrics.nsPerOp(row.unit()))) {
            measures.add(time("time", ForkMetrics::timeNs));
        } else if (!Double.isNaN(ForkMetrics.opsPerSecond(row.unit()))) {
            measures.add(new Measure("rate", PER_SECOND, Direction.MORE, ForkMetrics::perSecond));
        } else {
            final Direction better = row.mode().equals("thrpt") ? Direction.MORE : Direction.LESS;
            measures.add(new Measure("score", row.unit(), better, ForkMetrics::score));
        }
        return measures;
    }

    private static List<Measure> secondary(final Row row) {
        final Set<String> labels = new TreeSet<>();
        row.okForks()
                .forEach(fork -> fork.result()
                        .ifPresent(result -> labels.addAll(result.secondary().keySet())));
        // A fork omits an uncertain percentile. Without it, only the optimistic lower bound would be exported.
        labels.addAll(BOUNDS_OF_P99);
        return labels.stream().flatMap(label -> secondary(row, label).stream()).toList();
    }

    private static Optional<Measure> secondary(final Row row, final String label) {
        if (label.equals(CORRECTED_P99)) {
            return CorrectedLatency.comparable(row, "p99").map(metric -> time(label, metric));
        }
        if (BOUNDS_OF_P99.contains(label)) {
            return Optional.of(new Measure(label, "ns", Direction.NEITHER, reading(label, "ns")));
        }
        // JMH repeats the percentiles of its samples as secondary metrics of every row in SampleTime.
        if (label.matches("p\\d\\.\\d+") || StallMetrics.isObsolete(label)) {
            return Optional.empty();
        }
        return row.forks().stream()
                .flatMap(fork -> fork.result().stream())
                .flatMap(result -> result.secondary(label).stream())
                .findFirst()
                .map(metric -> new Measure(label, metric.unit(), direction(row, label), reading(label, metric.unit())));
    }

    private static ForkMetric reading(final String label, final String unit) {
        if (label.matches(".*:(p\\d+(\\.\\d+)?|max)")) {
            final int point = label.lastIndexOf(':');
            return new Percentile(label.substring(0, point), label.substring(point + 1));
        }
        if (unit.equals("#")) {
            return fork -> fork.secondary(label).isPresent() ? ForkMetrics.count(fork, label) : Double.NaN;
        }
        return fork -> ForkMetrics.secondary(fork, label);
    }

    private static Measure time(final String name, final ForkMetric ofFork) {
        return new Measure(name, "ns", Direction.LESS, ofFork);
    }

    /** Which way a secondary metric is better, by its label. What is not known here describes, and gets no verdict. */
    private static Direction direction(final Row row, final String label) {
        if (label.equals(ForkMetrics.JVM_ALLOCATION)
                && row.okForks().stream().anyMatch(ForkMetrics::hasLoadGenerator)) {
            return Direction.NEITHER;
        }
        if (label.equals("goodput")) {
            return Direction.MORE;
        }
        final boolean isCost = label.endsWith("alloc.norm")
                || label.endsWith("alloc.rate.norm")
                || label.endsWith("cpu.norm")
                || label.matches("(client|server):memory\\.(heap|outside)")
                || label.equals("wire:perPayloadByte");
        final boolean isTime = label.matches("(response|service|send|flight|opened|copy|hit\\.[a-z]+):(p[0-9.]+|max)")
                || label.matches("blackout:(first|recovered)");
        final boolean isLoss = label.equals("lost") || label.equals("ledger:lost") || label.equals("goodput:lost");
        return isCost || isTime || isLoss ? Direction.LESS : Direction.NEITHER;
    }
}
