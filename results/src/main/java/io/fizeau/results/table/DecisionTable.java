package io.fizeau.results.table;

import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.Highlight;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.slo.SloCause;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The evidence for a {@link SweepDecision}: each candidate at the required rate, and its highest rate. Stateless. */
final class DecisionTable {
    /** Explains the columns. */
    static final LabeledText LEGEND = new LabeledText(
            "columns",
            "Latency and CPUs (client/server) are those at your rate. The max rate is the highest within the limit, and"
                    + " 'limited by' is what ends it. >=: a lower bound. ~: uncertain.");

    private DecisionTable() {}

    static DocumentTable of(final SweepDecision decision, final List<SloLimit> limits) {
        final List<Metric> latencies = Metrics.PERCENTILES.stream()
                .filter(name -> name.equals(Metrics.P50.id())
                        || (limits.stream().noneMatch(SloLimit::isTail) && name.equals(Metrics.P99.id()))
                        || limits.stream().anyMatch(limit -> limit.name().equals(name)))
                .map(Metrics::percentile)
                .toList();
        final Grid grid = new Grid(Stream.of(
                        Stream.of(GridColumn.left(""), GridColumn.left("verdict")),
                        latencies.stream().map(metric -> GridColumn.right(metric.id())),
                        Stream.of("CPUs", "max rate", "headroom").map(GridColumn::right),
                        Stream.of(GridColumn.left(DiagnosisText.HEADING)))
                .flatMap(columns -> columns)
                .toArray(GridColumn[]::new));
        for (final SweepCandidate candidate : decision.candidates()) {
            final List<String> cells = new ArrayList<>(List.of("  " + candidate.name(), verdictText(candidate)));
            latencies.forEach(metric -> cells.add(candidate.value(metric).text()));
            cells.addAll(List.of(
                    cpuText(candidate.cpus(Metrics.CLIENT_CPU)) + '/' + cpuText(candidate.serverCpus()),
                    candidate.maxRateText(),
                    candidate.headroomText(),
                    candidate.bottleneck().map(Bottleneck::label).orElse("")));
            grid.add(cells, candidate.meets() ? Highlight.NONE : Highlight.BAD);
        }
        return new DocumentTable("At " + decision.rateText() + ", " + decision.scenario(), grid, List.of());
    }

    private static String verdictText(final SweepCandidate candidate) {
        return candidate.check().cause() == SloCause.GUARANTEE
                ? "excluded"
                : candidate.check().verdict().label();
    }

    static String cpuText(final MetricValue cpus) {
        return cpus.isPresent() ? String.format(Locale.ROOT, "%.2f", cpus.value()) : NumberFormats.NONE;
    }
}
