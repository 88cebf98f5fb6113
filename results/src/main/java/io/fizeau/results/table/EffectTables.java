package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.document.ShellCommand;
import io.fizeau.results.grid.Contrast;
import io.fizeau.results.grid.Effect;
import io.fizeau.results.grid.Effects;
import io.fizeau.results.grid.ParameterGrid;
import io.fizeau.results.grid.TuningChoice;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.SpecOptions;
import io.fizeau.results.run.TuningStage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The effects of a run's grids, and the answers of a tuning, as text and as JSON. Stateless. */
public final class EffectTables {
    private static final String ANY = "any";
    private static final int MAX_LISTED_CHOICES = 3;

    private EffectTables() {}

    /** Returns a table for each grid. */
    public static List<DocumentTable> tables(final RunEvaluation evaluation) {
        final List<DocumentTable> tables = new ArrayList<>();
        final List<ParameterGrid> grids = ParameterGrid.allOf(evaluation);
        for (final ParameterGrid parameters : grids) {
            final Effects effects = parameters.effects();
            final Grid grid = new Grid(
                    GridColumn.left(parameters.title()),
                    GridColumn.left("best"),
                    GridColumn.left(
                            "effect on " + parameters.metric().label() + " (" + effects.intervalHeading() + ')'));
            final List<LabeledText> footer = new ArrayList<>();
            for (final Effect effect : effects.all()) {
                final Contrast size = effect.size();
                final boolean isNamed = size.verdict() != Verdict.EQUIVALENT;
                grid.add(List.of(
                        "  " + effect.factor(),
                        choices(effect, effects.examinesInteractions()),
                        (isNamed ? size.value() + (size.verdict() == Verdict.INCONCLUSIVE ? ": " : " is ") : "")
                                + size.outcome()
                                + (effect.interaction().isPresent() && !effect.matters() ? " on average" : "")));
                if (!effects.uncompared(effect).isEmpty()) {
                    footer.add(new LabeledText(
                            "  omitted",
                            effect.factor() + '=' + String.join(",", effects.uncompared(effect))
                                    + " was measured in no setting together with " + effect.best()));
                }
                effect.interaction()
                        .ifPresent(gain -> footer.add(new LabeledText(
                                "  but",
                                "with " + gain.condition() + ", " + gain.factor() + '=' + gain.value() + " is "
                                        + gain.outcome() + " than " + gain.reference())));
            }
            if (!effects.examinesInteractions()) {
                footer.add(new LabeledText(
                        "  pairs", "Interactions were not examined: the grid has too many values, or too few forks."));
            }
            if (!evaluation.run().hasManifest() && parameters.equals(grids.get(grids.size() - 1))) {
                footer.add(new LabeledText(
                        "  order", "The rows were not interleaved, so an effect includes any drift of the host."));
            }
            if (!effects.all().isEmpty()) {
                tables.add(new DocumentTable("", grid, footer));
            }
        }
        return tables;
    }

    private static String choices(final Effect effect, final boolean examinesInteractions) {
        final List<String> choices = effect.choices();
        if (!effect.matters()) {
            if (effect.interaction().isPresent()) {
                return "depends";
            }
            return effect.losses().stream().allMatch(loss -> loss.verdict() == Verdict.EQUIVALENT)
                    ? ANY + (examinesInteractions ? "" : ", on average")
                    : "unknown";
        }
        return choices.size() <= MAX_LISTED_CHOICES
                ? String.join(" or ", choices)
                : effect.best() + " or " + (choices.size() - 1) + " others";
    }

    /** Returns the best spec of each tuning, ready to paste, and its ties. */
    static List<LabeledText> answers(final RunEvaluation evaluation) {
        final List<TuningChoice> choices = TuningChoice.allOf(evaluation);
        final List<LabeledText> lines = new ArrayList<>();
        for (final TuningChoice choice : choices) {
            final Scenario scenario = evaluation.scenario(choice.baseline().key());
            final String prefix = choices.size() == 1
                    ? ""
                    : Phrases.joinNonEmpty(", ", scenario.suite().title(), scenario.titleWithout(TuningStage.PARAMETER))
                            + ": ";
            final boolean isTested =
                    choice.finalists().stream().anyMatch(each -> each.verdict().isTested());
            final String baseline = baselineSpec(choice);
            lines.add(new LabeledText(
                    "best",
                    prefix
                            + choice.winner()
                                    .map(best -> ShellCommand.quoted(best.row().transport()) + " is "
                                            + best.outcomeText() + " than "
                                            + baseline)
                                    .orElse(
                                            isTested
                                                    ? "keep " + baseline + ": no combination was shown to be better"
                                                    : "unknown, because the confirmation has no verdict")));
            LabeledText.of(
                            "ties",
                            List.of(choice.ties().stream()
                                    .map(ScenarioMember::name)
                                    .collect(Collectors.joining(", "))))
                    .forEach(lines::add);
        }
        return lines;
    }

    /** Returns the spec of the baseline, with the value that the run derived for any tuned option that it lacks. */
    private static String baselineSpec(final TuningChoice choice) {
        final Row row = choice.baseline().row();
        final Map<String, String> tuned =
                SpecOptions.parse(choice.finalists().get(0).row().transport()).values();
        final String derived = row.successfulForks().stream()
                .flatMap(fork -> DerivedSettings.of(row, fork).entrySet().stream())
                .filter(option -> tuned.containsKey(option.getKey()))
                .map(option -> option.getKey() + '=' + option.getValue())
                .distinct()
                .collect(Collectors.joining(", "));
        return ShellCommand.quoted(row.key().transport()) + (derived.isEmpty() ? "" : " (with " + derived + ')');
    }

    /** Returns a record for each value of a factor but its best one, and for each interaction. */
    static List<Fields> records(final RunEvaluation evaluation) {
        final List<Fields> records = new ArrayList<>();
        for (final ParameterGrid grid : ParameterGrid.allOf(evaluation)) {
            grid.effects().all().stream()
                    .flatMap(Effect::contrasts)
                    .forEach(contrast -> records.add(new Fields()
                            .with("benchmark", grid.firstRow().simpleName())
                            .with("title", grid.title())
                            .with("metric", grid.metric().id())
                            .with("parameter", contrast.factor())
                            .with("value", contrast.value())
                            .with("reference", contrast.reference())
                            .with("condition", contrast.condition())
                            .with("ratio", contrast.ratio().ratio())
                            .with("ratio_low", contrast.ratio().low())
                            .with("ratio_high", contrast.ratio().high())
                            .with("confidence", 1 - contrast.alpha())
                            .with("verdict", contrast.verdict().name())));
        }
        return records;
    }
}
