package io.fizeau.results.compare;

import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.document.CsvRecords;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Fields;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.run.SpecLabels;
import io.fizeau.results.suite.Metric;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The comparison of two runs, or of several runs per side.
 *
 * @param comparisons one comparison for each metric of each row, in the order in which the rows ran.
 * @param differences the differences between the manifests of baseline and candidate.
 * @param errors one error for each input that could not be read or compared.
 */
public record RunComparison(
        ComparisonSide base,
        ComparisonSide candidate,
        ComparisonDesign design,
        List<MetricComparison> comparisons,
        List<ManifestDifference> differences,
        List<String> errors)
        implements CommandOutput {
    private static final String CSV_HEADER =
            "run_base,run_candidate,benchmark,variant,transport,message_bytes,rate,impair,"
                    + "params,metric,unit,better,value,min,max,baseline_value,baseline_min,baseline_max,ratio,ratio_low,"
                    + "ratio_high,confidence,pairs,p,threshold,detectable,verdict,rank_p,cliffs_delta,n_base,n_candidate,design,"
                    + "notes,benchmark_full";

    /** Returns the regression gate. */
    public RegressionGate gate() {
        final RowNames names = rowNames();
        final RegressionGate gate = new RegressionGate();
        comparisons.forEach(comparison -> gate.add(names.shortName(comparison.row()), comparison));
        errors.forEach(gate::addDoubt);
        addRows(gate, base, false);
        addRows(gate, candidate, true);
        return gate;
    }

    private static void addRows(final RegressionGate gate, final ComparisonSide side, final boolean isCandidate) {
        for (final Run run : side.runs()) {
            if (run.manifest().lacksRounds()) {
                gate.addDoubt(run.name() + " is incomplete");
            }
            run.rows().forEach(row -> gate.addRow(row.key() + " in " + run.name(), row, isCandidate && run.isIntact()));
        }
    }

    RowNames rowNames() {
        return new RowNames(
                comparisons.stream().map(MetricComparison::row).distinct().toList(), labels());
    }

    /** Returns the labels that the baseline's first run has in its own tables. */
    SpecLabels labels() {
        return SpecLabels.of(base.runs().get(0).manifest());
    }

    /** Returns the names of a side's run folders or files, separated by spaces. */
    public String runNames(final ComparisonSide side) {
        final Map<Path, String> names = ShortNames.ofFiles(Stream.of(base, candidate)
                .flatMap(each -> each.runs().stream())
                .map(Run::location)
                .toList());
        return side.runs().stream()
                .map(run -> names.getOrDefault(run.location(), ""))
                .collect(Collectors.joining(" "));
    }

    @Override
    public Document document(final boolean isShort) {
        return new ComparisonDocument(this, isShort).document();
    }

    @Override
    public Fields data() {
        return new Fields()
                .with("schema", "fizeau.comparison/2")
                .with("base", base.runs().stream().map(Run::location).toList())
                .with("candidate", candidate.runs().stream().map(Run::location).toList())
                .with("design", design.name())
                .with("gate", gate().outcome())
                .with("records", records().records())
                .with(
                        "differences",
                        differences.stream()
                                .map(difference -> new Fields()
                                        .with("field", difference.field())
                                        .with("base", difference.base())
                                        .with("candidate", difference.candidate()))
                                .toList())
                .with("problems", errors);
    }

    @Override
    public CsvRecords records() {
        return new CsvRecords(CSV_HEADER, comparisons.stream().map(this::record).toList());
    }

    private Fields record(final MetricComparison comparison) {
        final Metric metric = comparison.metric();
        return new Fields()
                .with("run_base", runNames(base))
                .with("run_candidate", runNames(candidate))
                .with(comparison.row().columns())
                .with("variant", comparison.row().variant())
                .with("metric", metric.id())
                .with("unit", metric.unit())
                .with("better", metric.better().label())
                .with("value", comparison.value().measuredValue())
                .with("min", comparison.value().forks().min())
                .with("max", comparison.value().forks().max())
                .with("baseline_value", comparison.baselineValue().measuredValue())
                .with("baseline_min", comparison.baselineValue().forks().min())
                .with("baseline_max", comparison.baselineValue().forks().max())
                .with(comparison.columns())
                .with("rank_p", comparison.ranks().pValue())
                .with("cliffs_delta", comparison.ranks().cliffsDelta())
                .with("n_base", comparison.ratio().baseCount())
                .with("n_candidate", comparison.ratio().candidateCount())
                .with("design", design.name())
                .with("notes", comparison.notes());
    }
}
