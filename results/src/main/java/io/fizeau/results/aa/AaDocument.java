package io.fizeau.results.aa;

import io.fizeau.results.aa.AaReport.AaLine;
import io.fizeau.results.aa.AaReport.AaRate;
import io.fizeau.results.compare.ComparedLine.ComparisonVerdict;
import io.fizeau.results.compare.RowNames;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Figures;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.Grid.Column;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.stats.Proportion;
import io.fizeau.results.stats.RoundsNeeded;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** What a person reads of a build that was compared with itself. One thread. */
final class AaDocument {
    /** As many lines as fit on a screen with the text around them. */
    private static final int ONE_SCREEN = 20;

    private final AaReport report;
    private final RowNames names;

    AaDocument(final AaReport report) {
        this.report = report;
        names = new RowNames(report.lines().stream().map(AaLine::row).distinct().toList());
    }

    Document document(final boolean isShort) {
        final int most = isShort ? ONE_SCREEN : Integer.MAX_VALUE;
        final List<Fact> remarks = new ArrayList<>();
        if (report.lines().size() > most) {
            remarks.add(
                    new Fact("not shown", (report.lines().size() - most) + " lines that see more; --all shows them"));
        }
        Fact.of("answer", answers()).forEach(remarks::add);
        Fact.of("note", report.notes()).forEach(remarks::add);
        Fact.of("problem", report.comparison().problems()).forEach(remarks::add);
        remarks.add(new Fact("basis", Basis.LEGEND));
        Fact.of("legend", legend()).forEach(remarks::add);
        return new Document(
                Document.WIDE,
                title(),
                Fact.of("all rows", List.of(names.shared())).toList(),
                List.of(new Document.Table(rates()), new Document.Table(lines(most))),
                List.of(),
                remarks);
    }

    private String title() {
        return "aa: " + report.comparison().base().label() + " beside "
                + report.comparison().candidate().label() + ", " + report.rounds() + " rounds in turn"
                + (report.isSameBuild()
                        ? ""
                        : "; their builds DIFFER, so that what is called different may be different");
    }

    private Grid rates() {
        final Grid grid = new Grid(
                Column.left("called different (p < 0.05)"),
                Column.right("rows"),
                Column.right("paired"),
                Column.leftJoined("95 %"),
                Column.right("relabelled"),
                Column.leftJoined("95 %"),
                Column.right("two runs"),
                Column.leftJoined("95 %"));
        for (final AaRate rate : report.rates()) {
            grid.add(List.of(
                    rate.measure(),
                    "" + rate.rows(),
                    counted(rate.paired()),
                    interval(rate.paired()),
                    share(rate.relabelled()),
                    share(rate.relabelledLow()) + " to " + share(rate.relabelledHigh()),
                    counted(rate.separate()),
                    interval(rate.separate())));
        }
        return grid;
    }

    private static String counted(final Proportion proportion) {
        return proportion.trials() == 0
                ? "too few rounds"
                : proportion.hits() + " of " + proportion.trials() + ", " + share(proportion.share());
    }

    private static String interval(final Proportion proportion) {
        return proportion.trials() == 0 ? "" : share(proportion.low()) + " to " + share(proportion.high());
    }

    private static String share(final double share) {
        return Double.isFinite(share) ? String.format(Locale.ROOT, "%.1f %%", 100 * share) : Figures.NONE;
    }

    /** Those that see least come first. */
    private Grid lines(final int most) {
        final List<Column> columns = new ArrayList<>(List.of(
                Column.left("could see with so many forks a side"),
                Column.left("measure"),
                Column.right("rounds"),
                Column.right("ratio"),
                Column.leftJoined("95 %"),
                Column.right("spread")));
        AaLine.FORKS.forEach(forks -> columns.add(Column.right(forks + " forks")));
        final Grid grid = new Grid(columns.toArray(Column[]::new));
        report.lines().stream()
                .sorted(Comparator.comparingDouble((AaLine line) -> line.ratio().sdLog())
                        .reversed())
                .limit(most)
                .forEach(line -> {
                    final List<String> cells = new ArrayList<>(List.of(
                            names.of(line.row()),
                            line.measure().name(),
                            "" + line.ratio().pairs(),
                            Figures.significant(line.ratio().ratio()),
                            Figures.interval(
                                    line.ratio().low(),
                                    line.ratio().high(),
                                    line.ratio().ratio()),
                            Figures.percent(line.ratio().sdLog())));
                    AaLine.FORKS.forEach(forks -> cells.add(Figures.percent(line.detectable(forks))));
                    grid.add(cells);
                });
        return grid;
    }

    private List<String> answers() {
        final List<String> answers = new ArrayList<>();
        final AaRate first = report.rates().get(0);
        answers.add(
                first.paired().trials() == 0
                        ? "how often it calls a difference that is not there cannot be said from " + report.rounds()
                                + " rounds: a comparison takes " + ComparisonVerdict.MIN_FORKS
                        : "of " + first.paired().trials() + " comparisons of " + first.measure()
                                + " this machine called "
                                + first.paired().hits() + " different where nothing differs: "
                                + share(first.paired().share()) + ", with 95 % confidence "
                                + interval(first.paired()) + "; the test promises 5 %"
                                + (first.paired().high() - first.paired().low() > 0.2
                                        ? ". So few comparisons leave much open: more rounds, or more rows, would say more"
                                        : ""));
        final long called = report.comparison().count(ComparisonVerdict.REGRESSED)
                + report.comparison().count(ComparisonVerdict.IMPROVED);
        answers.add("fizeau compare, with its correction over "
                + (report.comparison().family() + report.comparison().others())
                + " lines, would have called " + called + " of them REGRESSED or IMPROVED and "
                + report.comparison().count(ComparisonVerdict.EQUIVALENT) + " EQUIVALENT within "
                + Figures.percent(report.comparison().threshold()));
        return answers;
    }

    private List<String> legend() {
        return List.of(
                "paired: comparisons of at least " + ComparisonVerdict.MIN_FORKS
                        + " rounds each, none used twice. relabelled: the sides of the rounds swapped at random, which leaves out what"
                        + " changes with time. two runs: earlier rounds of the base against later ones, unpaired, as two runs one"
                        + " after the other; rows share the machine, so that its interval is the narrowest that it can be.",
                "spread: sd of the log ratios of the rounds; forks: the smallest difference that so many find with power 80 % at"
                        + " p < 0.05. With 80 % confidence the true one is at most "
                        + Figures.significant(RoundsNeeded.upperBound(1, report.rounds()))
                        + " times as large, the spread being known from " + report.rounds() + " rounds only.");
    }
}
