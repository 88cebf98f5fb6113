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

    static List<Chart> goodputCharts(final Run run) {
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
                goodputSeries(run, rows))));
        return charts;
    }

    private static List<ChartSeries> goodputSeries(final Run run, final List<Row> rows) {
        final RowGroup group =
                new RowGroup("", rows.stream().map(LinkCharts::withoutLoss).toList());
        final Map<String, List<Row>> byName = new LinkedHashMap<>();
        rows.forEach(row -> byName.computeIfAbsent(group.legendLabel(withoutLoss(row)), name -> new ArrayList<>())
                .add(row));
        final List<ChartSeries> series = new ArrayList<>();
        byName.forEach((name, seriesRows) -> series.add(new ChartSeries(
                name,
                group.colour(seriesRows.get(0)),
                SeriesKind.MEASURED,
                seriesRows.stream()
                        .sorted(Comparator.comparingDouble(RowGroup::lossPercent))
                        .map(row -> new ChartPoint(
                                RowGroup.lossPercent(row), summarize(row, "goodput"), isValid(run, row), ""))
                        .toList())));
        series.addAll(modelSeries(rows));
        return series;
    }

    /** Returns one series per model. Its band spans the rows that have the same loss rate but other parameters. */
    private static List<ChartSeries> modelSeries(final List<Row> rows) {
        final Map<String, Map<Double, List<Double>>> models = new TreeMap<>();
        for (final Row row : rows) {
            for (final RowMetric rowMetric : RowMetrics.of(row)) {
                if (rowMetric.id().startsWith(MODEL_PREFIX)) {
                    models.computeIfAbsent(rowMetric.id(), name -> new TreeMap<>())
                            .computeIfAbsent(RowGroup.lossPercent(row), loss -> new ArrayList<>())
                            .add(ForkMetrics.summarize(row, rowMetric.forkMetric())
                                    .median());
                }
            }
        }
        final List<ChartSeries> series = new ArrayList<>();
        models.forEach((name, values) -> {
            final List<ChartPoint> points = new ArrayList<>();
            values.forEach((loss, predictions) -> points.add(new ChartPoint(
                    loss,
                    Summary.of(predictions.stream()
                            .mapToDouble(Double::doubleValue)
                            .toArray()),
                    true,
                    "")));
            series.add(new ChartSeries(
                    "model: " + name.substring(MODEL_PREFIX.length()),
                    TransportColours.MODEL,
                    SeriesKind.MODEL,
                    points));
        });
        return series;
    }

    /** Returns charts of the extra delay of loss-affected messages, with the model predictions for a single loss. */
    static List<Chart> recoveryCharts(final Run run, final CurveCharts curves) {
        final List<Row> rows = run.rows().stream()
                .filter(row -> run.suite(row.key())
                        .filter(suite -> suite.metrics().contains(Metrics.MODEL_DELAY))
                        .isPresent())
                .filter(row -> LOSSY_LINK.matcher(row.key().param(IMPAIR)).find())
                .toList();
        final List<Chart> charts = new ArrayList<>();
        for (final RowGroup group : RowGroup.of(run, rows)) {
            final List<ChartSeries> series = new ArrayList<>();
            for (final Row row : group.rows()) {
                final List<ChartPoint> points =
                        curves.points(run, row, "affected.estimated", isValid(run, row)).stream()
                                .filter(point -> point.x() > 0)
                                .toList();
                if (!points.isEmpty()) {
                    final String colour = group.colour(row);
                    series.add(new ChartSeries(group.legendLabel(row), colour, SeriesKind.MEASURED, points));
                    series.addAll(delayModelSeries(row, colour, points));
                }
            }
            charts.add(new Chart(
                    group.title() + ": extra delay of loss-affected messages.",
                    "A message is estimated to be loss-affected if it exceeds the median by half an RTT. Dotted: a single loss"
                            + " recovered by SACK or NAK (sack, nak), the retransmission timeout (rto) or the tail loss timer (tail).",
                    new ChartAxis("percentile of loss-affected messages", AxisUnit.PERCENT, AxisScale.PERCENTILE),
                    new ChartAxis("raw extra delay", AxisUnit.TIME, AxisScale.LOG),
                    List.of(),
                    series));
        }
        return charts;
    }

    private static List<ChartSeries> delayModelSeries(
            final Row row, final String colour, final List<ChartPoint> points) {
        final List<ChartSeries> series = new ArrayList<>();
        for (final RowMetric rowMetric : RowMetrics.of(row)) {
            if (rowMetric.id().startsWith(DELAY_MODEL_PREFIX)) {
                final double delayNs =
                        ForkMetrics.summarize(row, rowMetric.forkMetric()).median() * NS_PER_MS;
                series.add(new ChartSeries(
                        "model: " + rowMetric.id().substring(DELAY_MODEL_PREFIX.length()) + " of "
                                + row.key().transport(),
                        colour,
                        SeriesKind.MODEL,
                        List.of(
                                new ChartPoint(points.get(0).x(), Summary.of(delayNs), true, ""),
                                new ChartPoint(points.get(points.size() - 1).x(), Summary.of(delayNs), true, ""))));
            }
        }
        return series;
    }

    private static Row withoutLoss(final Row row) {
        final Map<String, String> params = new TreeMap<>(row.key().params());
        params.remove(IMPAIR);
        return new Row(new RowKey(row.key().benchmark(), params), row.forks(), row.suite());
    }

    private static Summary summarize(final Row row, final String metricId) {
        return RowMetrics.find(row, metricId)
                .map(rowMetric -> ForkMetrics.summarize(row, rowMetric.forkMetric()))
                .orElse(Summary.of());
    }

    private static boolean isValid(final Run run, final Row row) {
        return Validity.of(run, row).isValid();
    }
}
