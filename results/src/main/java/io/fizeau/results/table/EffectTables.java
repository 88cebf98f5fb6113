package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.grid.Effect;
import io.fizeau.results.grid.EffectRecord;
import io.fizeau.results.grid.EffectText;
import io.fizeau.results.grid.Effects;
import io.fizeau.results.grid.Factor;
import io.fizeau.results.grid.ParameterGrid;
import io.fizeau.results.grid.TuningChoice;
import io.fizeau.results.run.RowKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The effects of a run's grids, as text and as JSON. Not thread-safe. */
public final class EffectTables {
    /** With the header and the notes, that fills a screen. */
    private static final int MAX_LINES = 21;

    /** A tuning's confirmation follows on the same screen. */
    private static final int MAX_TUNING_LINES = 12;

    private final RunEvaluation evaluation;
    private final Set<RowKey> bestRows;
    private final List<Comparison> comparisons = new ArrayList<>();

    /** The values of one factor that have the same reference. */
    private record Comparison(ParameterGrid grid, Effects effects, List<Effect> values) {
        Factor factor() {
            return values.getFirst().factor();
        }

        /** Returns the values that deserve a line of their own in the default output, the most important first. */
        List<Effect> notable() {
            if (!grid.isChoice(factor())) {
                return values.stream().filter(Effect::isReversal).toList();
            }
            return values.size() <= 2
                            || values.stream()
                                    .anyMatch(each ->
                                            each.matters() || !each.gaps().isEmpty())
                    ? values.stream()
                            .sorted(Comparator.comparing(
                                    each -> each.differences(-1).isEmpty()))
                            .toList()
                    : List.of();
        }
    }

    /** A step in filling the screen: one of the {@link #comparisons} gets these lines, and one for its other values. */
    private record Step(int comparison, List<Effect> named) {}

    private EffectTables(final RunEvaluation evaluation) {
        this.evaluation = evaluation;
        this.bestRows =
                TuningChoice.allOf(evaluation).stream().map(TuningChoice::best).collect(Collectors.toSet());
        for (final ParameterGrid grid : ParameterGrid.allOf(evaluation)) {
            final Effects effects = grid.effects();
            grid.inOrder(effects).forEach(values -> comparisons.add(new Comparison(grid, effects, values)));
        }
        comparisons.sort(
                Comparator.comparing(each -> each.effects().factors().stream().noneMatch(each.grid()::isBaseline)));
    }

    /**
     * Returns a table for each grid.
     *
     * @param isAbridged whether all tables together must fit a screen.
     */
    public static List<DocumentTable> tables(final RunEvaluation evaluation, final boolean isAbridged) {
        final EffectTables tables = new EffectTables(evaluation);
        final Collection<Step> shown = isAbridged
                ? tables.firstScreen()
                : IntStream.range(0, tables.comparisons.size())
                        .mapToObj(i -> new Step(i, tables.comparisons.get(i).values()))
                        .toList();
        return tables.tables(shown, tables.notes(shown));
    }

    /** Gives each choice of each grid one line after the other while there is room, and then the other factors. */
    private Collection<Step> firstScreen() {
        final int maxLines = evaluation.run().isTuning() ? MAX_TUNING_LINES : MAX_LINES;
        final List<Step> steps = new ArrayList<>();
        for (int i = 0; i < comparisons.size(); i++) {
            final List<Effect> notable = comparisons.get(i).notable();
            for (int count = 0; count <= Math.min(maxLines, notable.size()); count++) {
                steps.add(new Step(i, notable.subList(0, count)));
            }
        }
        steps.sort(Comparator.comparingInt(this::priority)
                .thenComparingInt(step -> step.named().size()));
        Map<Integer, Step> shown = new TreeMap<>();
        final Set<Integer> full = new HashSet<>();
        for (final Step step : steps) {
            final Map<Integer, Step> more = new TreeMap<>(shown);
            more.put(step.comparison(), step);
            if (shown.isEmpty() || (!full.contains(step.comparison()) && height(more.values()) <= maxLines)) {
                shown = more;
            } else if (shown.containsKey(step.comparison())) {
                full.add(step.comparison());
            } else {
                break;
            }
        }
        return shown.values();
    }

    private int priority(final Step step) {
        final Comparison comparison = comparisons.get(step.comparison());
        if (comparison.grid().isBaseline(comparison.factor())) {
            return 0;
        }
        return comparison.grid().isChoice(comparison.factor()) ? 1 : 2;
    }

    private int height(final Collection<Step> shown) {
        return tables(shown, List.of()).stream()
                .flatMap(table -> table.grid().fittedTo(Document.NARROW_WIDTH).stream())
                .mapToInt(block -> 1 + block.toText().size())
                .sum();
    }

    private List<DocumentTable> tables(final Collection<Step> shown, final List<LabeledText> notes) {
        final Collection<List<Step>> byGrid = shown.stream()
                .collect(Collectors.groupingBy(
                        step -> comparisons.get(step.comparison()).grid(), LinkedHashMap::new, Collectors.toList()))
                .values();
        final List<DocumentTable> tables = new ArrayList<>();
        for (final List<Step> steps : byGrid) {
            tables.add(new DocumentTable("", table(steps), tables.size() == byGrid.size() - 1 ? notes : List.of()));
        }
        return tables;
    }

    private Grid table(final List<Step> steps) {
        final List<List<String>> lines = new ArrayList<>();
        boolean hasInterval = false;
        for (final Step step : steps) {
            final Comparison comparison = comparisons.get(step.comparison());
            final List<Effect> rest = rest(step);
            final Factor factor = comparison.factor();
            final String reference = comparison.values().getFirst().reference();
            for (final Effect effect : rest.isEmpty() ? comparison.values() : step.named()) {
                lines.add(List.of(
                        "  " + factor.label(effect.value()),
                        reference,
                        EffectText.of(effect, comparison.effects().factors())));
                hasInterval |= effect.uniform().isPresent();
            }
            if (!rest.isEmpty()) {
                lines.add(List.of(
                        "  " + rest.size() + (step.named().isEmpty() ? " " : " other ") + factor.plural(),
                        reference,
                        EffectText.summary(rest)));
            }
        }
        final Comparison first = comparisons.get(steps.getFirst().comparison());
        final Grid table = new Grid(
                GridColumn.left(first.grid().title()),
                GridColumn.left(first.grid().center().filter(bestRows::contains).isPresent() ? "vs best" : "vs"),
                GridColumn.left("effect on " + first.grid().metric().label()
                        + (hasInterval ? " (" + first.effects().intervalHeading() + ')' : "")));
        lines.forEach(table::add);
        return table;
    }

    /** Returns the values that share a line; none if that would have only one. */
    private List<Effect> rest(final Step step) {
        final Set<String> named = step.named().stream().map(Effect::value).collect(Collectors.toSet());
        final List<Effect> rest = comparisons.get(step.comparison()).values().stream()
                .filter(effect -> !named.contains(effect.value()))
                .toList();
        return rest.size() > 1 ? rest : List.of();
    }

    private List<LabeledText> notes(final Collection<Step> shown) {
        final List<LabeledText> notes = new ArrayList<>();
        comparisons.stream()
                .map(Comparison::grid)
                .distinct()
                .flatMap(grid -> grid.center().stream())
                .filter(center -> !bestRows.contains(center))
                .map(center -> evaluation.member(center).name())
                .distinct()
                .forEach(name -> notes.add(
                        new LabeledText("  vs", name + ", the best row whose neighbours were measured again.")));
        if (shown.size() < comparisons.size()) {
            notes.add(new LabeledText(
                    "  more",
                    "'show --full' has each value, and "
                            + NumberFormats.pluralize(comparisons.size() - shown.size(), "further comparison") + '.'));
        }
        if (shown.stream()
                .map(step -> comparisons.get(step.comparison()).effects())
                .distinct()
                .anyMatch(Effects::assumesNoise)) {
            notes.add(new LabeledText(
                    "  noise",
                    "A row with one fork is assumed to vary by " + Math.round(100 * Effects.ASSUMED_NOISE)
                            + "% between forks, or more if its iterations do."));
        }
        if (!evaluation.run().hasManifest()) {
            notes.add(new LabeledText(
                    "  order", "The rows were not interleaved, so an effect includes any drift of the host."));
        }
        return notes;
    }

    /** Returns the records of the table {@code effects}. */
    static List<Fields> records(final RunEvaluation evaluation) {
        final List<Fields> records = new ArrayList<>();
        for (final ParameterGrid grid : ParameterGrid.allOf(evaluation)) {
            for (final EffectRecord record : EffectRecord.allOf(grid)) {
                records.add(new Fields()
                        .with("benchmark", grid.benchmark())
                        .with("title", grid.title())
                        .with("metric", grid.metric().id())
                        .with("parameter", record.effect().factor().name())
                        .with("value", record.effect().value())
                        .with("reference", record.effect().reference())
                        .with("condition", record.condition())
                        .with("ratio", record.ratio().ratio())
                        .with("ratio_low", record.ratio().low())
                        .with("ratio_high", record.ratio().high())
                        .with("confidence", record.confidence())
                        .with("verdict", record.verdict().name()));
            }
        }
        return records;
    }
}
