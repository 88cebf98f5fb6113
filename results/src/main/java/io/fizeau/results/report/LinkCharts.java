package io.fizeau.results.report;

import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Charts for impaired links: goodput versus loss and loss recovery delay, with model predictions. Stateless. */
final class LinkCharts {
    private static final String IMPAIR = "impair";
    private static final String MODEL_PREFIX = "model:";
    private static final String DELAY_MODEL_PREFIX = MODEL_PREFIX + "extra.";
    private static final double NS_PER_MS = 1e6;
    /** Matches impairments that lose packets (see docs/reference/impairment.md). Other links have no loss-affected messages. */
    private static final Pattern LOSSY_LINK = Pattern.compile("(?:^|:)(?:loss|gilbert|drops|blackout|corrupt)=");

    private LinkCharts() {}

    static List<Chart> goodput(final Run run) {
        final Map<String, List<Row>> groups = new LinkedHashMap<>();
        for (final Row row : run.rows()) {
            if (RowGroup.lossPercent(row) > 0 && RowMetrics.find(row, "goodput").isPresent()) {
                final String otherImpairments = row.key().param(IMPAIR).replaceFirst("(^|:)loss=[0-9.]+%", "");
                groups.computeIfAbsent(
                                row.key().param("messageBytes") + " B, " + otherImpairments.replaceFirst("^:", ""),
                                title -> new ArrayList<>())
                        .add(row);
            }
        }
        final List<Chart> charts = new ArrayList<>();
        groups.forEach((title, rows) -> charts.add(new Chart(
                "Goodput vs. loss, " + title.replaceFirst(", $", "") + '.',
                "Payload rate at the receiver. Line: median over forks; band: min to max. Dotted: predictions of the"
                        + " Mathis, PFTK and CUBIC models for TCP's parameters on that link.",
                new ChartAxis("loss", AxisUnit.PERCENT, AxisScale.LOG),
                new ChartAxis("goodput", AxisUnit.MBIT, AxisScale.LOG),
                List.of(),
                goodputLines(run, rows))));
        return charts;
    }

    private static List<ChartSeries> goodputLines(final Run run, final List<Row> rows) {
        final RowGroup group =
                new RowGroup("", rows.stream().map(LinkCharts::withoutLoss).toList());
        final Map<String, List<Row>> byName = new LinkedHashMap<>();
        rows.forEach(row -> byName.computeIfAbsent(group.name(withoutLoss(row)), name -> new ArrayList<>())
                .add(row));
        final List<ChartSeries> lines = new ArrayList<>();
        byName.forEach((name, seriesRows) -> lines.add(new ChartSeries(
                name,
                group.colour(seriesRows.get(0)),
                SeriesKind.MEASURED,
                seriesRows.stream()
                        .sorted(Comparator.comparingDouble(RowGroup::lossPercent))
                        .map(row -> new ChartPoint(
                                RowGroup.lossPercent(row), summarize(row, "goodput"), isValid(run, row), ""))
                        .toList())));
        lines.addAll(modelSeries(rows));
        return lines;
    }

    /** Returns one series per model. Its band spans the rows that have the same loss rate but other parameters. */
    private static List<ChartSeries> modelSeries(final List<Row> rows) {
        final Map<String, Map<Double, List<Double>>> models = new TreeMap<>();
        for (final Row row : rows) {
            for (final RowMetric rowMetric : RowMetrics.of(row)) {
                if (rowMetric.name().startsWith(MODEL_PREFIX)) {
                    models.computeIfAbsent(rowMetric.name(), name -> new TreeMap<>())
                            .computeIfAbsent(RowGroup.lossPercent(row), loss -> new ArrayList<>())
                            .add(ForkMetrics.summarize(row, rowMetric.forkMetric())
                                    .median());
                }
            }
        }
        final List<ChartSeries> lines = new ArrayList<>();
        models.forEach((name, values) -> {
            final List<ChartPoint> marks = new ArrayList<>();
            values.forEach((loss, predictions) -> marks.add(new ChartPoint(
                    loss,
                    Summary.of(predictions.stream()
                            .mapToDouble(Double::doubleValue)
                            .toArray()),
                    true,
                    "")));
            lines.add(new ChartSeries(
                    "model: " + name.substring(MODEL_PREFIX.length()),
                    TransportColours.MODEL,
                    SeriesKind.MODEL,
                    marks));
        });
        return lines;
    }

    /** Returns charts of the extra delay of loss-affected messages, with the model predictions for a single loss. */
    static List<Chart> recovery(final Run run, final CurveCharts curves) {
        final List<Row> rows = run.rows().stream()
                .filter(row -> run.suite(row.key())
                        .filter(suite -> suite.metrics().contains(Metrics.MODEL_DELAY))
                        .isPresent())
                .filter(row -> LOSSY_LINK.matcher(row.key().param(IMPAIR)).find())
                .toList();
        final List<Chart> charts = new ArrayList<>();
        for (final RowGroup group : RowGroup.of(run, rows)) {
            final List<ChartSeries> lines = new ArrayList<>();
            for (final Row row : group.rows()) {
                final List<ChartPoint> marks = curves.points(run, row, "affected.estimated", isValid(run, row)).stream()
                        .filter(mark -> mark.x() > 0)
                        .toList();
                if (!marks.isEmpty()) {
                    final String colour = group.colour(row);
                    lines.add(new ChartSeries(group.name(row), colour, SeriesKind.MEASURED, marks));
                    lines.addAll(delayModelSeries(row, colour, marks));
                }
            }
            charts.add(new Chart(
                    group.title() + ": extra delay of loss-affected messages.",
                    "A message is estimated to be loss-affected if it exceeds the median by half an RTT. Dotted: a single loss"
                            + " recovered by SACK or NAK (sack, nak), the retransmission timeout (rto) or the tail loss timer (tail).",
                    new ChartAxis("percentile of loss-affected messages", AxisUnit.PERCENT, AxisScale.PERCENTILE),
                    new ChartAxis("raw extra delay", AxisUnit.TIME, AxisScale.LOG),
                    List.of(),
                    lines));
        }
        return charts;
    }

    private static List<ChartSeries> delayModelSeries(
            final Row row, final String colour, final List<ChartPoint> marks) {
        final List<ChartSeries> lines = new ArrayList<>();
        for (final RowMetric rowMetric : RowMetrics.of(row)) {
            if (rowMetric.name().startsWith(DELAY_MODEL_PREFIX)) {
                final double ns =
                        ForkMetrics.summarize(row, rowMetric.forkMetric()).median() * NS_PER_MS;
                lines.add(new ChartSeries(
                        "model: " + rowMetric.name().substring(DELAY_MODEL_PREFIX.length()) + " of "
                                + row.key().transport(),
                        colour,
                        SeriesKind.MODEL,
                        List.of(
                                new ChartPoint(marks.get(0).x(), Summary.of(ns), true, ""),
                                new ChartPoint(marks.get(marks.size() - 1).x(), Summary.of(ns), true, ""))));
            }
        }
        return lines;
    }

    private static Row withoutLoss(final Row row) {
        final Map<String, String> params = new TreeMap<>(row.key().params());
        params.remove(IMPAIR);
        return new Row(new RowKey(row.key().benchmark(), params), row.forks(), row.suite());
    }

    private static Summary summarize(final Row row, final String metricId) {
        return RowMetrics.find(row, metricId)
                .map(found -> ForkMetrics.summarize(row, found.forkMetric()))
                .orElse(Summary.of());
    }

    private static boolean isValid(final Run run, final Row row) {
        return Validity.of(run, row).isValid();
    }
}
