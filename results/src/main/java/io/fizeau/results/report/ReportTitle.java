package io.fizeau.results.report;

import io.fizeau.results.compare.ComparisonSide;
import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.SweepResult;
import io.fizeau.results.run.TransportParameter;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The title of a report: the question that it answers. Stateless. */
final class ReportTitle {
    /** The max number of characters of an enumeration. A longer one is replaced by a count. */
    private static final int MAX_LIST_LENGTH = 70;

    private static final String CONFIGURATIONS = "configurations";

    private ReportTitle() {}

    /** Returns a title such as {@code Round trip, 32 B: How does new compare with old?}. */
    static String of(final RunEvaluation evaluation) {
        final List<Scenario> scenarios = evaluation.scenarios();
        final List<String> names = names(evaluation, Scenario::members);
        if (names.isEmpty()) {
            return evaluation.run().name();
        }
        final Optional<SweepResult> sweep = evaluation.run().manifest().sweep();
        if (sweep.isPresent()) {
            final String limits = String.join(", ", sweep.get().slo());
            return "What rate can " + list(names, CONFIGURATIONS) + " sustain"
                    + (limits.isEmpty() ? "" : " within " + limits) + '?';
        }
        return Phrases.joinNonEmpty(
                ": ", subject(scenarios), question(names, names(evaluation, Scenario::baselines), evaluation.checks()));
    }

    static String of(final MultiRunEvaluation evaluation) {
        final List<String> sides =
                evaluation.sides().stream().map(ComparisonSide::label).toList();
        return sides.size() == 1
                ? "Do the runs of " + sides.get(0) + " agree?"
                : againstBaseline(sides.subList(1, sides.size()), sides.get(0), evaluation.checks());
    }

    private static String question(final List<String> names, final List<String> baselines, final RunChecks checks) {
        if (baselines.size() != 1 || names.size() == 1) {
            return howDo(names) + " perform?";
        }
        return againstBaseline(
                names.stream().filter(name -> !baselines.contains(name)).toList(), baselines.get(0), checks);
    }

    private static String againstBaseline(
            final List<String> candidates, final String baseline, final RunChecks checks) {
        return checks.failOnRegression()
                ? "Did " + list(candidates, CONFIGURATIONS) + " regress against " + baseline + '?'
                : howDo(candidates) + " compare with " + baseline + '?';
    }

    private static String howDo(final List<String> names) {
        return (names.size() == 1 ? "How does " : "How do ") + list(names, CONFIGURATIONS);
    }

    private static String subject(final List<Scenario> scenarios) {
        return scenarios.size() == 1
                ? scenarios.get(0).fullTitle()
                : list(
                        scenarios.stream()
                                .map(scenario -> scenario.suite().title())
                                .filter(title -> !title.isEmpty())
                                .distinct()
                                .toList(),
                        "benchmarks");
    }

    private static List<String> names(
            final RunEvaluation evaluation, final Function<Scenario, List<ScenarioMember>> members) {
        final Run run = evaluation.run();
        return evaluation.scenarios().stream()
                .flatMap(scenario -> members.apply(scenario).stream().map(member -> name(run, scenario, member)))
                .distinct()
                .toList();
    }

    /** Omits qualifiers such as the congestion control, which only some suites add to a name. */
    private static String name(final Run run, final Scenario scenario, final ScenarioMember member) {
        if (scenario.comparedParameter().equals(SuiteDescriptor.TRANSPORT)) {
            final String spec = member.key().transport();
            return run.transport(member.key())
                    .map(transport -> TransportParameter.parse(spec).options().get(transport.titleOption()))
                    .orElseGet(() -> run.transportName(spec));
        }
        return member.key().variant().isEmpty() ? member.name() : member.key().variant();
    }

    private static String list(final List<String> items, final String pluralNoun) {
        if (items.size() < 2) {
            return String.join("", items);
        }
        final int last = items.size() - 1;
        final String text = String.join(", ", items.subList(0, last)) + " and " + items.get(last);
        return text.length() <= MAX_LIST_LENGTH ? text : items.size() + " " + pluralNoun;
    }
}
