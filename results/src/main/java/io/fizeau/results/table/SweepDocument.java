package io.fizeau.results.table;

import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.Highlight;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SweepBracket;
import io.fizeau.results.run.SweepResult;
import io.fizeau.results.slo.SloCheck;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.validity.RowNote;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text form of a sweep: the decisions at the required rates, and a table with the highest sustainable rate for each curve. */
final class SweepDocument {
    private final Run run;
    private final SweepResult sweep;
    private final List<SweepCurve> curves;
    private final List<SweepDecision> decisions;

    SweepDocument(final Run run, final SweepResult sweep, final List<SweepCurve> curves) {
        this.run = run;
        this.sweep = sweep;
        this.curves = curves;
        this.decisions = SweepDecision.of(run, sweep, curves);
    }

    /** The abridged form has a heading of one line, and neither the legend nor the derived settings. A decision replaces its curves. */
    Document document(final boolean isAbridged) {
        final RunHeader header = new RunHeader(run);
        final boolean hasCurves = !isAbridged || decisions.isEmpty();
        final List<LabeledText> footer =
                new ArrayList<>(decisions.isEmpty() ? List.of() : List.of(DecisionTable.LEGEND));
        notes(hasCurves).forEach(footer::add);
        if (isAbridged) {
            LabeledText.of("network", List.of(header.network())).forEach(footer::add);
            footer.add(RunDocument.details(run));
        } else {
            DerivedSettings.lines(run).forEach(footer::add);
            footer.add(new LabeledText("legend", legend()));
            footer.add(new LabeledText("run", run.location().toString()));
        }
        return new Document(
                Document.NARROW_WIDTH,
                isAbridged ? header.headline() : title(),
                Stream.of(
                                LabeledText.of(
                                        "limit",
                                        isAbridged && hasCurves ? List.of(String.join(", ", sweep.slo())) : List.of()),
                                decisions.isEmpty() ? summary() : decisionLines(),
                                VariantSummary.labels(run.manifest()),
                                LabeledText.of("variants", VariantSummary.differences(run.manifest())),
                                isAbridged ? LabeledText.of("path", List.of(header.path())) : header.lines().stream())
                        .flatMap(Function.identity())
                        .toList(),
                Stream.concat(
                                decisions.stream()
                                        .map(decision -> DecisionTable.of(decision, SloLimit.parse(sweep.slo()))),
                                hasCurves ? curveTables() : Stream.empty())
                        .toList(),
                List.of(),
                footer);
    }

    private Stream<DocumentTable> curveTables() {
        return Stream.concat(
                curves.stream()
                        .map(curve -> new DocumentTable(
                                Phrases.joinNonEmpty(", ", curve.name(), curve.scenario(), curve.waitStrategy()),
                                grid(curve),
                                results(curve))),
                sizeClasses().stream());
    }

    private Stream<LabeledText> decisionLines() {
        final boolean hasScenarios =
                decisions.size() > sweep.requiredPerSecond().size();
        return decisions.stream()
                .map(decision -> new LabeledText(
                        Document.DECISION_LABEL, (hasScenarios ? decision.scenario() + ": " : "") + decision.text()));
    }

    private Stream<LabeledText> summary() {
        return curves.stream()
                .map(curve -> new LabeledText(
                        Document.SUMMARY_LABEL,
                        Phrases.joinNonEmpty(", ", curve.name(), curve.scenario()) + ": max rate "
                                + curve.maxRateSummary()
                                + curve.diagnosis(run)
                                        .map(diagnosis -> ", limited by "
                                                + diagnosis.bottleneck().label())
                                        .orElse("")
                                + SloCheck.ofGuarantees(run, curve.key(), sweep.needs())
                                        .map(lack -> "; EXCLUDED: it " + lack.reason())
                                        .orElse("")
                                + (curve.setupValidity().isValid() ? "." : " (INVALID).")));
    }

    /** Returns the latency per size class at each curve's max sustained rate. */
    private Optional<DocumentTable> sizeClasses() {
        final SizeClassTable table = new SizeClassTable();
        for (final SweepCurve curve : curves) {
            table.add(
                    curve.scenario() + ", at the max rate of " + NumberFormats.rate(curve.maxSustainedPerSecond())
                            + "/s",
                    rowsAtMaxRate(curve)
                            .map(row -> new SizeClassTable.NamedRow(
                                    curve.name(), row, curve.setupValidity().isValid()))
                            .toList());
        }
        return table.table();
    }

    private String title() {
        final Manifest manifest = run.manifest();
        final List<String> slo = sweep.slo();
        return (manifest.complete() ? "" : "*** INCOMPLETE: " + manifest.incompleteReason() + " *** ")
                + manifest.label() + ": " + new RunHeader(run).topology() + ", latency vs. load, "
                + (slo.isEmpty() ? "no latency limit" : "limit " + String.join(", ", slo));
    }

    private Grid grid(final SweepCurve curve) {
        final Grid grid = new Grid(
                GridColumn.right("offered/s"),
                GridColumn.right("sent/s"),
                GridColumn.right("p50"),
                GridColumn.right("p99"),
                GridColumn.right("p99.9"),
                GridColumn.right("lag p99"),
                GridColumn.right("forks"),
                GridColumn.left("result"));
        for (final SweepPoint point : curve.points()) {
            grid.add(
                    List.of(
                            NumberFormats.rate(point.ratePerSecond()),
                            NumberFormats.rate(point.achievedPerSecond().value()),
                            point.p50Ns().text(),
                            point.p99Ns().text(),
                            point.p999Ns().text(),
                            point.scheduleLagP99Ns().text(),
                            Integer.toString(point.forkCount()),
                            verdict(point)),
                    point.validity().isValid() ? Highlight.NONE : Highlight.BAD);
        }
        return grid;
    }

    private List<LabeledText> results(final SweepCurve curve) {
        final List<LabeledText> lines = new ArrayList<>(List.of(new LabeledText("max rate", maxRateText(curve))));
        curve.diagnosis(run).ifPresent(diagnosis -> lines.add(new LabeledText("why", diagnosis.text())));
        rowsAtMaxRate(curve)
                .flatMap(SweepDocument::furtherColumns)
                .forEach(text -> lines.add(new LabeledText("at max", text)));
        rowsAtMaxRate(curve)
                .map(row -> RowMetrics.value(row, Metrics.PROCESS_CPU))
                .filter(MetricValue::isPresent)
                .forEach(cpu -> lines.add(new LabeledText("at max", "process CPU " + cpu.text() + " per response")));
        if (curve.brackets().size() > 1) {
            lines.add(new LabeledText(
                    "parts",
                    "The " + curve.brackets().size() + " parts " + (curve.partsDisagree() ? "DISAGREE" : "agree")
                            + ", and the lowest result is reported: "
                            + curve.brackets().stream()
                                    .map(SweepDocument::describePart)
                                    .collect(Collectors.joining("; "))
                            + '.'));
        }
        return lines;
    }

    private Stream<Row> rowsAtMaxRate(final SweepCurve curve) {
        return run.rows().stream()
                .filter(row ->
                        curve.contains(row) && row.key().number(SweepCurve.RATE) == curve.maxSustainedPerSecond());
    }

    /** Returns a line for each of the suite's further tables in which the row has a value. */
    private static Stream<String> furtherColumns(final Row row) {
        final Map<String, String> cellsByTable = new LinkedHashMap<>();
        for (final SuiteColumn column :
                row.suite().map(SuiteDescriptor::columns).orElse(List.of())) {
            final MetricValue value = RowMetrics.value(row, column.metrics().get(0));
            if (!column.table().isEmpty() && value.isPresent()) {
                cellsByTable.merge(
                        column.table(),
                        column.heading() + ' ' + value.text(),
                        (first, second) -> first + ", " + second);
            }
        }
        return cellsByTable.entrySet().stream().map(table -> table.getKey() + ": " + table.getValue());
    }

    private static String describePart(final SweepBracket bracket) {
        return "part " + bracket.part() + " sustained " + NumberFormats.rate(bracket.sustainedPerSecond()) + "/s"
                + (Double.isNaN(bracket.failedPerSecond())
                        ? ""
                        : " and failed at " + NumberFormats.rate(bracket.failedPerSecond()) + "/s")
                + (bracket.isUnfinished() ? " (unfinished)" : "");
    }

    /** Returns the highest sustainable rate with its uncertainty and the reason why the next rate failed. */
    static String maxRateText(final SweepCurve curve) {
        final SweepBracket bracket = curve.bracket();
        final double maxPerSecond = curve.maxSustainedPerSecond();
        if (maxPerSecond < bracket.sustainedPerSecond()) {
            return (maxPerSecond > 0
                            ? NumberFormats.rate(maxPerSecond) + "/s is the highest valid rate; "
                            : "no valid rate: ")
                    + NumberFormats.rate(bracket.sustainedPerSecond()) + "/s was sustained by all forks, but is INVALID"
                    + (Double.isNaN(bracket.failedPerSecond())
                            ? ""
                            : "; " + NumberFormats.rate(bracket.failedPerSecond()) + "/s failed in all");
        }
        final boolean hasFailedConfirmation = curve.hasConfirmationAt(bracket.failedPerSecond());
        final String failureNote = bracket.reason().isEmpty()
                ? ""
                : (hasFailedConfirmation ? " (" : " (last fork: ") + bracket.reason() + ')';
        final String failureText = NumberFormats.rate(bracket.failedPerSecond())
                + (hasFailedConfirmation ? "/s failed its confirmation" : "/s failed in all")
                + failureNote;
        if (hasFailedConfirmation && bracket.state().equals("NONE_SUSTAINED")) {
            return "none: " + failureText;
        }
        final String bracketText = NumberFormats.rate(bracket.sustainedPerSecond())
                + (curve.hasConfirmationAt(bracket.sustainedPerSecond())
                        ? "/s was confirmed by longer forks, "
                        : "/s was sustained by all forks, ")
                + failureText;
        final String text = switch (bracket.state()) {
            case "FOUND" -> NumberFormats.rate(bracket.sustainedPerSecond()) + "/s: " + bracketText;
            case "INCONSISTENT" ->
                NumberFormats.rate(bracket.sustainedPerSecond()) + "/s: " + bracketText
                        + "; forks disagreed in between, so the limit may be up to " + bracketWidth(bracket)
                        + " higher";
            case "NONE_SUSTAINED" ->
                "none: no rate was sustained by all forks"
                        + (Double.isNaN(bracket.failedPerSecond())
                                ? ""
                                : ", and all forks failed at " + NumberFormats.rate(bracket.failedPerSecond())
                                        + "/s and above" + failureNote + "; --from sets a lower start");
            case "NO_LIMIT" ->
                "over " + NumberFormats.rate(bracket.sustainedPerSecond()) + "/s, the highest rate that can be offered";
            default ->
                "not found yet: "
                        + (bracket.sustainedPerSecond() > 0
                                ? NumberFormats.rate(bracket.sustainedPerSecond()) + "/s sustained"
                                : "no rate sustained")
                        + (Double.isNaN(bracket.failedPerSecond())
                                ? ""
                                : ", " + NumberFormats.rate(bracket.failedPerSecond()) + "/s failed");
        };
        return text + (bracket.generatorLimited() ? "; the harness is the bottleneck" : "");
    }

    private String legend() {
        return "Latency from the intended send time; tails are those of all samples. lag: schedule lag of the load generator."
                + " >=: saturated, so this is a lower bound. ~: host stalls, too few samples, or schedule lag. A rate is sustained if sends"
                + " and responses kept up with it, no backlog grew and no guarantee was violated"
                + (sweep.slo().isEmpty() ? "." : ", and the latency limit was met including schedule lag.");
    }

    private static String verdict(final SweepPoint point) {
        return (point.validity().isValid() ? "" : "INVALID, ")
                + point.outcome().label()
                + (point.hasConfirmation() ? " (confirmation)" : "")
                + (point.reasons().isEmpty()
                        ? ""
                        : ": "
                                + SloCheck.countReasons(
                                        point.reasons(), point.hasConfirmation() ? 1 : point.forkCount()));
    }

    private static String bracketWidth(final SweepBracket bracket) {
        return NumberFormats.percent(bracket.failedPerSecond() / bracket.sustainedPerSecond() - 1);
    }

    /** Without the curves, only the required rates and the highest one have notes. */
    private Stream<LabeledText> notes(final boolean hasCurves) {
        final List<NotedRate> subjects = new ArrayList<>();
        for (final SweepCurve curve : curves) {
            subjects.add(new NotedRate(curve, "", curve.setupValidity()));
            curve.points().stream()
                    .filter(point -> hasCurves
                            || sweep.requiredPerSecond().contains(point.ratePerSecond())
                            || point.ratePerSecond() == curve.maxSustainedPerSecond())
                    .forEach(point -> subjects.add(
                            new NotedRate(curve, NumberFormats.rate(point.ratePerSecond()) + "/s", point.validity())));
        }
        return Stream.of(
                        RowNote.rank(subjects, NotedRate::validity).stream()
                                .map(note -> note.line(rates -> hasCurves
                                        ? names(rates)
                                        : rates.stream()
                                                .map(rate -> rate.curve.name())
                                                .distinct()
                                                .collect(Collectors.joining(", ")))),
                        run.manifest().skipped().stream()
                                .map(skipped -> new LabeledText("skipped", skipped.spec() + ": " + skipped.reason())),
                        LabeledText.of("errors", run.problems()))
                .flatMap(Function.identity());
    }

    /** Names each curve, with the rates unless they are all of its rates. */
    private static String names(final List<NotedRate> subjects) {
        final Map<String, List<NotedRate>> byCurve = subjects.stream()
                .collect(Collectors.groupingBy(
                        subject -> subject.curve.name() + ", " + subject.curve.scenario(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        final List<String> names = new ArrayList<>();
        byCurve.forEach((name, rates) -> names.add(
                rates.get(0).rate.isEmpty()
                                || rates.size() == rates.get(0).curve.points().size()
                        ? name
                        : name + ", at " + rates.stream().map(NotedRate::rate).collect(Collectors.joining(", "))));
        return String.join("; ", names);
    }

    /** A rate of a curve, or the whole curve if the rate is empty. */
    private record NotedRate(SweepCurve curve, String rate, Validity validity) {}
}
