package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.document.ShellCommand;
import io.fizeau.results.grid.TuningChoice;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.SpecOptions;
import io.fizeau.results.run.TuningStage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The first lines of a tuning's result. Stateless. */
final class TuningAnswers {
    private TuningAnswers() {}

    /** Returns the best spec of each tuning, ready to paste, and its ties. */
    static List<LabeledText> of(final RunEvaluation evaluation) {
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
                                            + best.outcomeText()
                                            + (evaluation.checks().metrics().isEmpty()
                                                    ? ""
                                                    : " in " + best.metric().label())
                                            + " than "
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
}
