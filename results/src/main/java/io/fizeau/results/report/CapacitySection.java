package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.run.CorruptLogException;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.LinkSample;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleBiFunction;

/** The report section that shows how streams follow a changing rate: one chart for each scenario. Stateless. */
final class CapacitySection {
    /** Both bound the size of the report. */
    private static final int MAX_CHARTS = 24;

    private static final int MAX_POINTS = 100;

    private static final double MS_PER_SECOND = 1e3;
    private static final double NS_PER_US = 1e3;

    private CapacitySection() {}

    /** Returns the section, and adds a line to the problems for each unreadable file. */
    static ChartSection of(final RunEvaluation evaluation, final Palette palette, final List<String> problems) {
        return ChartSection.of(
                "capacity",
                "Goodput over time",
                evaluation.scenarios().stream()
                        .flatMap(scenario -> chart(evaluation, scenario, palette, problems).stream())
                        .limit(MAX_CHARTS)
                        .toList());
    }

    /** Only the forks of one round share their excerpt of the schedule. */
    private static Optional<Chart> chart(
            final RunEvaluation evaluation,
            final Scenario scenario,
            final Palette palette,
            final List<String> problems) {
        final int round = scenario.members().stream()
                .flatMap(member -> member.row().successfulForks().stream())
                .mapToInt(fork -> fork.entry().round())
                .min()
                .orElse(0);
        final Map<ScenarioMember, List<LinkSample>> samplesByMember = new LinkedHashMap<>();
        scenario.members().forEach(member -> samplesByMember.put(member, samples(member, round, problems)));
        // The forks end a few samples apart.
        final long lastMs = samplesByMember.values().stream()
                .filter(samples -> !samples.isEmpty())
                .mapToLong(samples -> samples.get(samples.size() - 1).endMs())
                .min()
                .orElse(0);
        final long binMs = LinkSample.INTERVAL_MS * Math.max(1, (intervals(lastMs) - 1) / MAX_POINTS + 1);
        final List<ChartSeries> rates = new ArrayList<>();
        final List<ChartSeries> delays = new ArrayList<>();
        for (final ScenarioMember member : scenario.members()) {
            final List<LinkSample> samples = samplesByMember.getOrDefault(member, List.of()).stream()
                    .filter(sample -> intervals(sample.endMs()) <= intervals(lastMs))
                    .toList();
            if (samples.isEmpty()) {
                continue;
            }
            if (rates.isEmpty() && samples.stream().anyMatch(sample -> sample.capacityBytes() > 0)) {
                rates.add(new ChartSeries(
                        "capacity",
                        Palette.NEUTRAL,
                        SeriesKind.AREA,
                        points(samples, binMs, (sample, ms) -> mbit(sample.capacityBytes(), ms))));
            }
            final String name = member.name() + (evaluation.validity(member).isValid() ? "" : " (invalid)");
            final String colour = palette.colour(member.name());
            final int row = evaluation.rowIndex(member.key());
            rates.add(new ChartSeries(
                            name,
                            colour,
                            SeriesKind.MEASURED,
                            points(samples, binMs, (sample, ms) -> mbit(sample.payloadBytes(), ms)))
                    .inRow(row));
            delays.add(new ChartSeries(
                            name,
                            colour,
                            SeriesKind.MEASURED,
                            points(
                                    samples,
                                    binMs,
                                    (sample, ms) -> NS_PER_US * sample.queueDelaySumUs() / sample.packets()))
                    .inRow(row));
        }
        final ChartAxis time = new ChartAxis("time (s)", AxisUnit.NUMBER, AxisScale.LINEAR);
        return Optional.of(new Chart(
                                "capacity",
                                scenario.fullTitle() + ": goodput over time.",
                                "The forks of round " + (round + 1)
                                        + ", which had the same capacity. The capacity includes headers. Goodput can briefly exceed it when a retransmission releases buffered data.",
                                time,
                                new ChartAxis("goodput", AxisUnit.MBIT, AxisScale.LINEAR),
                                List.of(),
                                rates)
                        .above(new Chart(
                                "capacity",
                                scenario.fullTitle() + ": queueing delay over time.",
                                "The mean time in the bottleneck of the packets that left it.",
                                time,
                                new ChartAxis("queueing delay", AxisUnit.TIME, AxisScale.LINEAR),
                                List.of(),
                                delays)))
                .filter(Chart::isDrawable);
    }

    private static List<LinkSample> samples(final ScenarioMember member, final int round, final List<String> problems) {
        for (final ForkResult fork : member.row().successfulForks()) {
            try {
                if (fork.entry().round() == round) {
                    return fork.latencies().linkSamples();
                }
            } catch (final CorruptLogException e) {
                problems.add("the link samples of fork " + fork.entry().index() + ": " + e.getMessage());
            }
        }
        return List.of();
    }

    /**
     * Merges the samples into bins, and returns a point in the middle of each, so that all lines have the same times. The
     * function takes a merged sample and its duration in milliseconds.
     */
    private static List<ChartPoint> points(
            final List<LinkSample> samples, final long binMs, final ToDoubleBiFunction<LinkSample, Long> value) {
        final Map<Long, LinkSample> bins = new TreeMap<>();
        samples.forEach(sample -> bins.merge(
                Math.max(0, intervals(sample.endMs()) - 1) * LinkSample.INTERVAL_MS / binMs, sample, LinkSample::plus));
        final List<ChartPoint> points = new ArrayList<>();
        long startMs = 0;
        for (final Map.Entry<Long, LinkSample> bin : bins.entrySet()) {
            points.add(ChartPoint.at(
                    (bin.getKey() + 0.5) * binMs / MS_PER_SECOND,
                    value.applyAsDouble(bin.getValue(), bin.getValue().endMs() - startMs)));
            startMs = bin.getValue().endMs();
        }
        return points;
    }

    private static long intervals(final long timeMs) {
        return Math.round((double) timeMs / LinkSample.INTERVAL_MS);
    }

    private static double mbit(final long bytes, final long durationMs) {
        return bytes * Byte.SIZE / MS_PER_SECOND / durationMs;
    }
}
