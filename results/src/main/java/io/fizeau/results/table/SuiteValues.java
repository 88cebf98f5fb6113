package io.fizeau.results.table;

import io.fizeau.results.metric.ForkMetric;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.Measure;
import io.fizeau.results.metric.Measures;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.stats.Summary;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The values that the columns of suites name. A name that is not known here is a measure of the row, or the label of a secondary result
 * of JMH; see {@link Measures}. Stateless.
 */
final class SuiteValues {
    private static final double NS_PER_MS = 1e6;
    private static final String THEORY = "theory:";
    private static final ForkMetric HIT_P50 = new Percentile("hit.estimated", "p50");

    /** Simple names of measures and labels. */
    private static final Map<String, String> LABELS = Map.ofEntries(
            Map.entry("openedP50Ns", "opened:p50"),
            Map.entry("copyP50Ns", "copy:p50"),
            Map.entry("hitShare", "hit.estimated:share"),
            Map.entry("hitExtraP99Ns", "hit.estimated:p99"),
            Map.entry("goodputMbit", "goodput"),
            Map.entry("wireBytesPerPayloadByte", "wire:perPayloadByte"),
            Map.entry("spurious", "goodput:spurious"),
            Map.entry("clientHeapBytes", "client:memory.heap"),
            Map.entry("clientOutsideBytes", "client:memory.outside"),
            Map.entry("serverHeapBytes", "server:memory.heap"),
            Map.entry("serverOutsideBytes", "server:memory.outside"),
            Map.entry("clientCpuNs", "client:cpu.norm"),
            Map.entry("serverCpuNs", "server:cpu.norm"),
            Map.entry("serverBytesPerOp", ForkMetrics.SERVER_ALLOCATION),
            Map.entry("clientUsefulPolls", "client:polls.useful"));

    private SuiteValues() {}

    /** {@return a value over the forks of a row; absent where the row has none of that name} */
    static Summary of(final Row row, final String name) {
        return switch (name) {
            case "due" -> total(row, fork -> OpenLoopMetrics.count(fork, "due"));
            case "maxNs" -> maxOfForks(row, latency(row, "max"));
            case "missing" -> total(row, OpenLoopMetrics::missing);
            default -> ForkMetrics.over(row, metric(row, name));
        };
    }

    private static Summary maxOfForks(final Row row, final ForkMetric metric) {
        final double max = ForkMetrics.over(row, metric).max();
        return ForkMetrics.over(row, metric.where(fork -> metric.applyAsDouble(fork) >= max));
    }

    private static Summary total(final Row row, final ForkMetric metric) {
        return Summary.of(row.okForks().stream().mapToDouble(metric).sum());
    }

    private static ForkMetric metric(final Row row, final String name) {
        return switch (name) {
            case "p50Ns" -> latency(row, "p50");
            case "p99Ns" -> latency(row, "p99");
            case "p999Ns" -> latency(row, "p99.9");

            case "latenessP99Ns" -> new Percentile("lateness", "p99").where(OpenLoopMetrics::isRateReached);
            case "perSecond", "achievedPerSecond" -> ForkMetrics::perSecond;
            case "megabytesPerSecond" ->
                fork -> ForkMetrics.perSecond(fork) * row.key().number("messageBytes") / 1e6;
            case TransportSettings.BATCH_BYTES -> TransportSettings::batchBytes;
            case "clientBytesPerOp" -> ForkMetrics::clientAllocation;
            case "hitExtraP50Ns" -> HIT_P50;
            case "retransmissions" -> SuiteValues::resent;
            case "firstDeliveryNs" -> fork -> ForkMetrics.secondary(fork, "blackout:first") * NS_PER_MS;
            case "recoveredNs" -> fork -> ForkMetrics.secondary(fork, "blackout:recovered") * NS_PER_MS;
            case "theory" -> theory(row);
            case "overTheory" -> overTheory(row);
            default -> {
                final String label = LABELS.getOrDefault(name, name);
                final int point = label.lastIndexOf(':');
                // JMH may lack a percentile with few messages beyond it, but the recorded times have it.
                yield point > 0 && label.substring(point + 1).matches("p\\d+(\\.\\d+)?|max")
                        ? new Percentile(label.substring(0, point), label.substring(point + 1))
                        : Measures.find(row, label).map(Measure::ofFork).orElse(fork -> Double.NaN);
            }
        };
    }

    /** Of a rate that was not reached there is no latency, because the queue grows for as long as the measurement lasts. */
    static ForkMetric latency(final Row row, final String point) {
        final Percentile percentile = Percentile.of(row, point);
        return OpenLoopMetrics.isOpenLoop(row) && !isOverLink(row)
                ? percentile.where(OpenLoopMetrics::isRateReached)
                : percentile;
    }

    private static boolean isOverLink(final Row row) {
        return row.key().params().containsKey("impair");
    }

    /** By the protocol itself, by TCP, by the media drivers, or by the nodes of both ends; NaN if none tells. */
    private static double resent(final ForkResult fork) {
        return Stream.of(
                        List.of("goodput:retransmissions"),
                        List.of("tcp:RetransSegs"),
                        List.of("datagrams.client:resent", "datagrams.server:resent"),
                        List.of("aeron.client:retransmits", "aeron.server:retransmits"))
                .filter(labels -> fork.secondary(labels.get(0)).isPresent())
                .findFirst()
                .map(labels -> labels.stream()
                        .mapToDouble(label -> ForkMetrics.count(fork, label))
                        .sum())
                .orElse(Double.NaN);
    }

    /**
     * {@return the formula that describes a row, empty if none does} For goodput it is the one of the row's congestion control. For the
     * time that a loss costs it is the repair that comes first: later packets reveal a loss sooner than a timer does.
     */
    static String formula(final Row row) {
        final Stream<String> ofGoodput = switch (row.key().param("congestion")) {
            case "reno" -> Stream.of("pftk", "mathis");
            case "cubic" -> Stream.of("cubic");
            default -> Stream.of();
        };
        return Stream.concat(Stream.of("extra.sack", "extra.nak", "extra.rto", "extra.tail"), ofGoodput)
                .filter(formula -> row.okForks().stream()
                        .anyMatch(fork -> fork.secondary(THEORY + formula).isPresent()))
                .findFirst()
                .orElse("");
    }

    private static ForkMetric theory(final Row row) {
        final String formula = formula(row);
        final double unit = formula.startsWith("extra.") ? NS_PER_MS : 1;
        return fork -> formula.isEmpty() ? Double.NaN : ForkMetrics.secondary(fork, THEORY + formula) * unit;
    }

    private static ForkMetric overTheory(final Row row) {
        final ForkMetric theory = theory(row);
        final ForkMetric measured =
                formula(row).startsWith("extra.") ? HIT_P50 : fork -> ForkMetrics.secondary(fork, "goodput");
        return fork -> measured.applyAsDouble(fork) / theory.applyAsDouble(fork);
    }
}
