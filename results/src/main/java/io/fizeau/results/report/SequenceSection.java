package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.CorruptLogException;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.SequenceEvent;
import io.fizeau.results.run.SequenceEventKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The report section with a time-sequence chart of one recovery for each row. Stateless. */
final class SequenceSection {
    /** Both bound the size of the report. */
    private static final int MAX_CHARTS = 48;

    private static final int MAX_POINTS = 200;

    private static final double NS_PER_US = 1e3;
    private static final double US_PER_MS = 1e3;
    private static final String LOSS_COLOUR = "#EE3377";

    private SequenceSection() {}

    /** Returns the section, and adds a line to the problems for each unreadable file. */
    static ChartSection of(final RunEvaluation evaluation, final Palette palette, final List<String> problems) {
        final List<ChartGroup> groups = new ArrayList<>();
        int chartCount = 0;
        for (final Scenario scenario : evaluation.scenarios()) {
            final List<Chart> charts = charts(evaluation, scenario, palette, MAX_CHARTS - chartCount, problems);
            groups.add(chartCount == 0 ? ChartGroup.open(charts) : ChartGroup.collapsed(scenario.title(), charts));
            chartCount += charts.size();
        }
        return new ChartSection(
                "recovery",
                "Recovery from one loss",
                "Each chart shows the median recovery of a row's median fork. Without loss, a response follows its"
                        + " packet by one round trip. The shaded time is how much later the response to the lost message came."
                        + " Responses above each other waited for the lost packet, and a retransmission"
                        + " lifts the packets above the responses.",
                groups);
    }

    private static List<Chart> charts(
            final RunEvaluation evaluation,
            final Scenario scenario,
            final Palette palette,
            final int limit,
            final List<String> problems) {
        final List<Chart> charts = new ArrayList<>();
        for (final ScenarioMember member : scenario.members()) {
            final List<ForkResult> forks = member.row().successfulForks().stream()
                    .filter(fork -> fork.latencies().hasSequence())
                    .sorted(Comparator.comparingDouble(RowMetrics.read(member.row(), evaluation.leadMetric(scenario))
                            .forkMetric()))
                    .toList();
            if (forks.isEmpty() || charts.size() >= limit) {
                continue;
            }
            final ForkResult fork = forks.get(forks.size() / 2);
            try {
                charts.add(new Chart(
                        "sequence",
                        evaluation.fullName(member.key()) + '.',
                        evaluation
                                .validity(member)
                                .firstReason()
                                .map(reason -> "INVALID: " + reason.label() + '.')
                                .orElse(""),
                        new ChartAxis("time since the loss (ms)", AxisUnit.NUMBER, AxisScale.LINEAR),
                        new ChartAxis("payload (bytes)", AxisUnit.NUMBER, AxisScale.LINEAR),
                        List.of(),
                        Stream.concat(
                                        series(fork.latencies().sequence(), palette.colour(member.name())).stream(),
                                        recoveryTime(fork))
                                .map(line -> line.inRow(evaluation.rowIndex(member.key())))
                                .toList()));
            } catch (final CorruptLogException e) {
                problems.add("the sequence of fork " + fork.entry().index() + ": " + e.getMessage());
            }
        }
        charts.removeIf(chart -> !chart.isDrawable());
        return charts;
    }

    /** Shades the time from when the lost message's response was due until it arrived. */
    private static Stream<ChartSeries> recoveryTime(final ForkResult fork) {
        final double dueNs = ForkMetrics.secondary(fork, "recovery:rtt");
        final double timeNs = ForkMetrics.secondary(fork, "recovery:time");
        return Stream.of(new ChartSeries(
                        "recovery time, " + NumberFormats.duration(timeNs),
                        Palette.NEUTRAL,
                        SeriesKind.INTERVALS,
                        DoubleStream.of(dueNs, dueNs + timeNs)
                                .mapToObj(ns -> ChartPoint.at(Math.rint(ns / NS_PER_US) / US_PER_MS, Double.NaN))
                                .toList()))
                .filter(any -> dueNs > 0 && timeNs > 0);
    }

    private static List<ChartSeries> series(final List<SequenceEvent> events, final String colour) {
        final List<ChartSeries> series = new ArrayList<>();
        for (final SequenceEventKind kind : SequenceEventKind.values()) {
            final List<SequenceEvent> ofKind =
                    events.stream().filter(event -> event.kind() == kind).toList();
            final List<ChartPoint> points = new ArrayList<>();
            long previousUs = Long.MIN_VALUE;
            for (int i = 0; i < ofKind.size(); i += (ofKind.size() - 1) / MAX_POINTS + 1) {
                // A series has one point per x value.
                previousUs = Math.max(previousUs + 1, ofKind.get(i).timeUs());
                points.add(ChartPoint.at(
                        previousUs / US_PER_MS, (double) ofKind.get(i).bytes()));
            }
            if (!points.isEmpty()) {
                series.add(
                        switch (kind) {
                            case PACKET ->
                                new ChartSeries("data packet sent", Palette.NEUTRAL, SeriesKind.POINTS, points);
                            case DROPPED -> new ChartSeries("dropped", LOSS_COLOUR, SeriesKind.EVENTS, points);
                            case HELD_BACK -> new ChartSeries("held back", LOSS_COLOUR, SeriesKind.EVENTS, points);
                            case RESPONSE -> new ChartSeries("response delivered", colour, SeriesKind.POINTS, points);
                        });
            }
        }
        return series;
    }
}
