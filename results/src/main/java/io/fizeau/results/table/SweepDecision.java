package io.fizeau.results.table;

import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.document.Fields;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SweepResult;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.slo.SloVerdict;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Which transport to choose for one scenario at a required rate. Among those that meet the requirements, the most headroom wins. If the
 * searches do not separate them, the fewest CPUs of the server do, provided that all forks agree. Immutable.
 *
 * @param requirements the limits and guarantees, as a phrase; may be empty.
 * @param candidates the best first.
 */
record SweepDecision(String scenario, double ratePerSecond, String requirements, List<SweepCandidate> candidates) {
    private static final List<SloVerdict> BEST_FIRST =
            List.of(SloVerdict.MEETS, SloVerdict.UNDECIDED, SloVerdict.FAILS);

    /** Returns a decision for each scenario and required rate; none if the user has required no rate. */
    static List<SweepDecision> of(final Run run, final SweepResult sweep, final List<SweepCurve> curves) {
        final String requirements = SloTable.requirements(SloLimit.parse(sweep.slo()), sweep.needs());
        // A parameter that only some transports have, such as TCP's congestion control, is part of the choice.
        final Predicate<String> isShared =
                param -> curves.stream().allMatch(curve -> curve.key().params().containsKey(param));
        final List<SweepDecision> decisions = new ArrayList<>();
        curves.stream()
                .collect(Collectors.groupingBy(
                        curve -> curve.scenario(isShared), LinkedHashMap::new, Collectors.toList()))
                .forEach((scenario, members) -> {
                    for (final double rate : sweep.requiredPerSecond()) {
                        decisions.add(new SweepDecision(
                                scenario,
                                rate,
                                requirements,
                                members.stream()
                                        .map(curve ->
                                                SweepCandidate.of(run, sweep, curve, nameAmong(curve, members), rate))
                                        .sorted(Comparator.comparingInt((SweepCandidate each) -> BEST_FIRST.indexOf(
                                                        each.check().verdict()))
                                                .thenComparingDouble(each -> -each.maxPerSecond()))
                                        .toList()));
                    }
                });
        return decisions;
    }

    private static String nameAmong(final SweepCurve curve, final List<SweepCurve> members) {
        return Phrases.joinNonEmpty(
                " ",
                curve.name(),
                curve.settings(param -> members.stream()
                        .anyMatch(other -> other.name().equals(curve.name())
                                && !other.key().param(param).equals(curve.key().param(param)))));
    }

    /** Returns MEETS if any candidate does, and FAILS if all do. */
    SloVerdict verdict() {
        return candidates.getFirst().check().verdict();
    }

    /** Returns those that meet the requirements, and that are not known to have less headroom than the first. */
    private List<SweepCandidate> leaders() {
        return candidates.stream()
                .filter(each -> each.meets()
                        && each.failedPerSecond() > candidates.getFirst().maxPerSecond())
                .toList();
    }

    Optional<SweepCandidate> choice() {
        final List<SweepCandidate> leaders = leaders();
        return leaders.stream()
                .filter(one -> leaders.stream()
                        .allMatch(other -> one.equals(other)
                                || one.serverCpus().forks().max()
                                        < other.serverCpus().forks().min()))
                .findFirst();
    }

    String rateText() {
        return NumberFormats.rate(ratePerSecond)
                + ' '
                + WorkloadLabel.rateUnit(candidates.getFirst().curve().key().params());
    }

    /** Returns the decision, and then what keeps each other candidate from being chosen. */
    String text() {
        final List<SweepCandidate> leaders = leaders();
        final List<SweepCandidate> named = choice().map(List::of).orElse(leaders);
        final List<String> sentences = new ArrayList<>(List.of(headline(leaders)));
        for (final SweepCandidate other : candidates) {
            if (!named.contains(other)) {
                sentences.add(other.name()
                        + switch (other.check().verdict()) {
                            case MEETS -> " meets it too, with " + costText(other) + '.';
                            case FAILS -> " fails: " + other.check().reason() + '.';
                            case UNDECIDED -> " is undecided: " + other.check().reason() + '.';
                        });
            }
        }
        return String.join(" ", sentences);
    }

    private String headline(final List<SweepCandidate> leaders) {
        final String goal = requirements.isEmpty() ? "the load of " + rateText() : requirements + " at " + rateText();
        if (leaders.isEmpty()) {
            return verdict() == SloVerdict.FAILS
                    ? "Nothing meets " + goal + '.'
                    : "Nothing is shown to meet " + goal + '.';
        }
        final Optional<SweepCandidate> choice = choice();
        if (choice.isEmpty()) {
            return "Choose any of "
                    + leaders.stream().map(each -> each.name()).collect(Collectors.joining(", "))
                    + ": each meets " + goal + ", and neither headroom nor CPU use separates them.";
        }
        return (candidates.size() > 1
                        ? "Choose " + choice.get().name() + ": it"
                        : choice.get().name())
                + " meets " + goal + ", with " + costText(choice.get())
                + (leaders.size() > 1 ? ". Headroom does not separate the best, and it uses the least CPU." : ".");
    }

    private static String costText(final SweepCandidate candidate) {
        return Phrases.joinNonEmpty(
                " on ",
                candidate.headroomText().replace(">=", "at least ") + " headroom",
                candidate.serverCpus().isPresent()
                        ? DecisionTable.cpuText(candidate.serverCpus()) + " server CPUs"
                        : "");
    }

    Fields fields() {
        return new Fields()
                .with("scenario", scenario)
                .with("ratePerSecond", ratePerSecond)
                .with("verdict", verdict())
                .with("choice", choice().map(each -> each.name()).orElse(""))
                .with("summary", text())
                .with(
                        "candidates",
                        candidates.stream().map(SweepDecision::fields).toList());
    }

    private static Fields fields(final SweepCandidate candidate) {
        return new Fields()
                .with("name", candidate.name())
                .with("params", candidate.curve().key().params())
                .with("verdict", candidate.check().verdict())
                .with("reason", candidate.check().reason())
                .with("p50Ns", candidate.value(Metrics.P50).fields())
                .with("p99Ns", candidate.value(Metrics.P99).fields())
                .with("clientCpus", candidate.cpus(Metrics.CLIENT_CPU).value())
                .with("serverCpus", candidate.serverCpus().value())
                .with("maxPerSecond", candidate.maxPerSecond())
                .with("headroom", candidate.headroom())
                .with("lowerBound", candidate.isLowerBound())
                .with("limitedBy", candidate.bottleneck().map(Bottleneck::label).orElse(""));
    }
}
