package io.fizeau.results.table;

import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Document.Table;
import io.fizeau.results.document.Figures;
import io.fizeau.results.document.Grid;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.validity.FindingKind;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The text form of a sweep: a table and the highest sustainable rate for each curve. */
final class SweepDocument {
    private final SweepTable table;

    SweepDocument(final SweepTable table) {
        this.table = table;
    }

    Document document() {
        final List<Fact> remarks = new ArrayList<>(List.of(new Fact("legend", legend())));
        remarks.add(new Fact("run", table.run().location().toString()));
        return new Document(
                Document.NARROW,
                title(),
                new RunHeader(table.run()).facts(),
                table.curves().stream()
                        .map(curve -> new Table(
                                Document.joined(", ", curve.name(), curve.scenario(), curve.waitStrategy()),
                                grid(curve),
                                results(curve)))
                        .toList(),
                notes(),
                remarks);
    }

    private String title() {
        final Manifest manifest = table.run().manifest();
        final List<String> slo = table.sweep().slo();
        return (manifest.complete() ? "" : "*** INCOMPLETE: " + manifest.incompleteReason() + " *** ")
                + manifest.label() + ": " + manifest.topology() + ", latency against load, "
                + (slo.isEmpty() ? "no latency limit" : "limit " + String.join(", ", slo));
    }

    private Grid grid(final SweepTable.Curve curve) {
        final Grid grid = new Grid(
                Grid.Column.right("offered/s"),
                Grid.Column.right("sent/s"),
                Grid.Column.right("p50"),
                Grid.Column.right(RunDocument.RAW_P99),
                Grid.Column.right("p99.9"),
                Grid.Column.right("lag p99"),
                Grid.Column.right("forks"),
                Grid.Column.left("holds?"));
        for (final SweepTable.Point point : curve.points()) {
            grid.add(List.of(
                    rate(point.ratePerSecond()),
                    Figures.count(point.achievedPerSecond().median()),
                    Figures.duration(point.p50Ns()),
                    Figures.duration(point.p99Ns()),
                    Figures.duration(point.p999Ns()),
                    Figures.duration(point.scheduleLagP99Ns()),
                    Integer.toString(point.forks()),
                    verdict(point)));
        }
        return grid;
    }

    private static List<Fact> results(final SweepTable.Curve curve) {
        final List<Fact> facts = new ArrayList<>(List.of(new Fact("highest", highest(curve))));
        if (curve.edges().size() > 1) {
            facts.add(new Fact(
                    "parts",
                    "The " + curve.edges().size() + " parts " + (curve.partsDisagree() ? "DISAGREE" : "agree")
                            + ", and the lowest result is reported: "
                            + curve.edges().stream().map(SweepDocument::part).collect(Collectors.joining("; ")) + '.'));
        }
        return facts;
    }

    private static String part(final Manifest.Edge edge) {
        return "part " + edge.part() + " held " + rate(edge.heldPerSecond()) + "/s"
                + (Double.isNaN(edge.failedPerSecond()) ? "" : " and failed at " + rate(edge.failedPerSecond()) + "/s")
                + (edge.isUnfinished() ? " (unfinished)" : "");
    }

    /** Returns the highest sustainable rate with its uncertainty and the reason why the next rate failed. */
    static String highest(final SweepTable.Curve curve) {
        final Manifest.Edge edge = curve.edge();
        final double highest = curve.highestPerSecond();
        if (highest < edge.heldPerSecond()) {
            return (highest > 0 ? rate(highest) + "/s is the highest valid rate; " : "no valid rate: ")
                    + rate(edge.heldPerSecond()) + "/s held in all its forks, but is INVALID"
                    + (Double.isNaN(edge.failedPerSecond())
                            ? ""
                            : "; " + rate(edge.failedPerSecond()) + "/s failed in all");
        }
        final String why = edge.why().isEmpty() ? "" : " (last fork: " + edge.why() + ')';
        final String bracket = rate(edge.heldPerSecond()) + "/s held in all its forks, " + rate(edge.failedPerSecond())
                + "/s failed in all" + why;
        final String text = switch (edge.state()) {
            case "FOUND" -> rate(edge.heldPerSecond()) + "/s: " + bracket;
            case "DISPUTED" ->
                rate(edge.heldPerSecond()) + "/s: " + bracket + "; forks disagreed in between, so the uncertainty is "
                        + wide(edge);
            case "NONE_HELD" ->
                "none: no rate held in all its forks"
                        + (Double.isNaN(edge.failedPerSecond())
                                ? ""
                                : ", and from " + rate(edge.failedPerSecond()) + "/s on all failed" + why);
            case "NO_LIMIT" -> "over " + rate(edge.heldPerSecond()) + "/s, the highest rate that can be offered";
            default ->
                "not found yet: "
                        + (edge.heldPerSecond() > 0 ? rate(edge.heldPerSecond()) + "/s held" : "nothing held")
                        + (Double.isNaN(edge.failedPerSecond())
                                ? ""
                                : ", " + rate(edge.failedPerSecond()) + "/s failed");
        };
        return text + (edge.isGeneratorLimited() ? "; the load generator is the bottleneck" : "");
    }

    private String legend() {
        return "Raw latency from the intended send time, median over forks. lag: schedule lag of the load generator."
                + " -: rate not reached. ~: too few samples, or schedule lag. A rate holds if 99.5 % of the scheduled"
                + " messages were accepted, the send rate was within 0.5 % and no guarantee was violated"
                + (table.sweep().slo().isEmpty() ? "." : ", and the latency limit was met including schedule lag.");
    }

    private static String verdict(final SweepTable.Point point) {
        return (point.validity().isValid() ? "" : "INVALID, ")
                + point.outcome().label()
                + (point.outcome() == SweepTable.Outcome.DISPUTED
                        ? " (held in " + point.held() + " of " + point.forks() + ')'
                        : "")
                + (point.whys().isEmpty() ? "" : ": " + point.whys().get(0));
    }

    private static String wide(final Manifest.Edge edge) {
        return String.format(Locale.ROOT, "%.0f %%", (edge.failedPerSecond() / edge.heldPerSecond() - 1) * 100);
    }

    /** Uses four digits, because the probed rates differ by only a few percent. */
    static String rate(final double perSecond) {
        if (!Double.isFinite(perSecond)) {
            return Figures.NONE;
        }
        final double scaled = perSecond >= 1e6 ? perSecond / 1e6 : perSecond >= 1e4 ? perSecond / 1e3 : perSecond;
        final String unit = perSecond >= 1e6 ? "M" : perSecond >= 1e4 ? "k" : "";
        return new BigDecimal(scaled)
                        .round(new MathContext(4))
                        .stripTrailingZeros()
                        .toPlainString()
                + unit;
    }

    private List<String> notes() {
        final List<String> notes = new ArrayList<>();
        for (final SweepTable.Curve curve : table.curves()) {
            final String name = curve.name() + ", " + curve.scenario();
            curve.setup().reasons().forEach(reason -> notes.add(name + ": INVALID: " + reason));
            for (final SweepTable.Point point : curve.points()) {
                point.validity().findings().stream()
                        .filter(finding -> finding.invalidates() || finding.kind() == FindingKind.WARM_UP_UNSETTLED)
                        .forEach(finding -> notes.add(name + ", at " + rate(point.ratePerSecond()) + "/s: "
                                + (finding.invalidates() ? "INVALID: " : "") + finding.text()));
            }
        }
        table.run()
                .manifest()
                .leftOut()
                .forEach(left -> notes.add("not measured: " + left.spec() + ": " + left.reason()));
        table.run().problems().forEach(problem -> notes.add("unread: " + problem));
        return notes;
    }
}
