package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.CoreToCoreSample;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.StateMetric;
import io.fizeau.results.run.HostStates;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.stream.Collectors;

/** Describes the core-to-core latency of a run, and the rows that changed with it. Immutable. */
final class CoreToCoreText {
    /** The speed of a shared host varies by less than this between the two groups of slices. */
    private static final double MIN_VALUE_RATIO = 1.25;

    /** Such a factor between the states leaves only ordinary noise of a twofold range. */
    private static final double MIN_RANGE_RATIO = 1.6;

    private static final int MAX_NAMES = 4;

    private final RunEvaluation evaluation;

    /** The rows without an emulated link, by their pair of CPUs. Another pair is the user's choice, and no change. */
    private final Collection<List<ScenarioMember>> groups;

    CoreToCoreText(final RunEvaluation evaluation) {
        this.evaluation = evaluation;
        this.groups = evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .filter(member -> !samples(member).isEmpty()
                        && member.row()
                                .successfulForks()
                                .get(0)
                                .note(Notes.LINK)
                                .isEmpty())
                .collect(Collectors.groupingBy(
                        member -> HostStates.cpus(member.row()), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** Returns the latency of each pair of CPUs, or its two states; empty if it was not measured. */
    String latency() {
        final String values = groups.stream()
                .map(CoreToCoreText::sortedLatenciesNs)
                .map(latenciesNs -> HostStates.boundaryNs(latenciesNs).stream()
                        .mapToObj(boundaryNs -> states(latenciesNs, boundaryNs))
                        .findFirst()
                        .orElseGet(() -> NumberFormats.duration(median(latenciesNs, any -> true))))
                .collect(Collectors.joining("; "));
        return values.isEmpty() ? "" : "core-to-core latency (round trip): " + values;
    }

    private static String states(final double[] latenciesNs, final double boundaryNs) {
        final long farPercent = Math.round(
                100.0 * Arrays.stream(latenciesNs).filter(ns -> ns > boundaryNs).count() / latenciesNs.length);
        return NumberFormats.duration(median(latenciesNs, ns -> ns <= boundaryNs)) + " in " + (100 - farPercent)
                + "% of the samples, and " + NumberFormats.duration(median(latenciesNs, ns -> ns > boundaryNs))
                + " in " + farPercent + '%';
    }

    /** Returns a note for each pair of CPUs whose latency changed twofold. */
    List<String> changes() {
        return groups.stream().flatMap(members -> change(members).stream()).toList();
    }

    /** Returns one line for each pair of CPUs whose changing latency affects a row. */
    List<String> briefChanges() {
        final List<String> lines = new ArrayList<>();
        for (final List<ScenarioMember> members : groups) {
            final double[] latenciesNs = sortedLatenciesNs(members);
            HostStates.boundaryNs(latenciesNs).ifPresent(boundaryNs -> {
                final String states =
                        "core-to-core latencies, " + NumberFormats.duration(median(latenciesNs, ns -> ns <= boundaryNs))
                                + " and " + NumberFormats.duration(median(latenciesNs, ns -> ns > boundaryNs));
                final List<ScenarioMember> affected = members.stream()
                        .filter(member -> difference(member, boundaryNs) >= MIN_VALUE_RATIO)
                        .toList();
                if (hasRowInOneState(members, boundaryNs)) {
                    lines.add("Some rows met only one of two " + states + ": add rounds.");
                } else if (!affected.isEmpty()) {
                    lines.add(String.format(
                            Locale.ROOT,
                            "The host had two %s, which change %s by up to %.1fx. %s",
                            states,
                            names(affected),
                            affected.stream()
                                    .mapToDouble(member -> difference(member, boundaryNs))
                                    .max()
                                    .orElseThrow(),
                            describedStates(members, boundaryNs)));
                }
            });
        }
        return lines;
    }

    private static String names(final List<ScenarioMember> members) {
        final List<String> names =
                members.stream().map(ScenarioMember::name).distinct().sorted().toList();
        return names.size() > MAX_NAMES ? NumberFormats.pluralize(members.size(), "row") : String.join(", ", names);
    }

    /** Returns a sentence about the states that the medians and rates describe. It names the scenarios that are exceptions. */
    private String describedStates(final List<ScenarioMember> members, final double boundaryNs) {
        final List<Map.Entry<String, Set<String>>> titlesByState = members.stream()
                .collect(Collectors.groupingBy(
                        member -> describedState(member, boundaryNs),
                        LinkedHashMap::new,
                        Collectors.mapping(
                                member -> evaluation.scenario(member.key()).fullTitle(),
                                Collectors.<String, Set<String>>toCollection(LinkedHashSet::new))))
                .entrySet()
                .stream()
                .sorted(Comparator.comparingInt(entry -> -entry.getValue().size()))
                .toList();
        return "Medians and rates describe " + titlesByState.getFirst().getKey()
                + titlesByState.stream()
                        .skip(1)
                        .map(entry -> ", or " + entry.getKey() + " in " + String.join("; ", entry.getValue()))
                        .collect(Collectors.joining())
                + '.';
    }

    private static String describedState(final ScenarioMember member, final double boundaryNs) {
        return StateMetric.stateOf(member.row(), metric(member))
                .map(state -> state.latencyNs() > boundaryNs ? "the slower" : "the faster")
                .orElse("both");
    }

    /** Returns whether the two states account for forks that differ twofold. */
    boolean explainsRange(final ScenarioMember member) {
        return groups.stream()
                .filter(members -> members.contains(member))
                .flatMapToDouble(members -> HostStates.boundaryNs(sortedLatenciesNs(members)).stream())
                .anyMatch(boundaryNs -> difference(member, boundaryNs) >= MIN_RANGE_RATIO);
    }

    /** Returns whether a row has missed a state that another row of its scenario has met. */
    private boolean hasRowInOneState(final List<ScenarioMember> members, final double boundaryNs) {
        // The rows of a screening only select those of the confirmation.
        return members.stream()
                .filter(member -> !TuningStage.SCREENING.includes(member.key().params())
                        && member.row().state().isEmpty())
                .collect(Collectors.groupingBy(
                        member -> evaluation.scenario(member.key()).key(),
                        Collectors.mapping(
                                member -> samples(member).stream()
                                        .map(sample -> sample.latencyNs() > boundaryNs)
                                        .collect(Collectors.toSet()),
                                Collectors.toSet())))
                .values()
                .stream()
                .anyMatch(states -> states.size() > 1);
    }

    private Optional<String> change(final List<ScenarioMember> members) {
        final double[] latenciesNs = sortedLatenciesNs(members);
        final OptionalDouble boundary = HostStates.boundaryNs(latenciesNs);
        if (boundary.isEmpty()) {
            return Optional.empty();
        }
        final double boundaryNs = boundary.getAsDouble();
        final Map<String, List<String>> valuesByScenario = new LinkedHashMap<>();
        for (final ScenarioMember member : members) {
            valuesByState(member, boundaryNs)
                    .ifPresent(text -> valuesByScenario
                            .computeIfAbsent(
                                    evaluation.scenario(member.key()).fullTitle()
                                            + (metric(member).equals(Metrics.P50) ? ", p50" : ""),
                                    any -> new ArrayList<>())
                            .add(text));
        }
        final boolean hasRowInOneState = hasRowInOneState(members, boundaryNs);
        return Optional.of("The core-to-core latency (round trip) was " + states(latenciesNs, boundaryNs)
                + ", as when a hypervisor moves vCPUs. "
                + (hasRowInOneState ? "Some rows met only one state, which can decide a ratio: add rounds. " : "")
                + (valuesByScenario.isEmpty()
                        ? hasRowInOneState ? "" : "No row differs by a quarter between these states."
                        : describedStates(members, boundaryNs)
                                + " These rows differ by a quarter or more, from the first to the second. "
                                + valuesByScenario.entrySet().stream()
                                        .map(scenario ->
                                                scenario.getKey() + ": " + String.join(", ", scenario.getValue()) + '.')
                                        .collect(Collectors.joining(" "))));
    }

    private static Optional<String> valuesByState(final ScenarioMember member, final double boundaryNs) {
        final double near = medianValue(member, ns -> ns <= boundaryNs);
        final double far = medianValue(member, ns -> ns > boundaryNs);
        final Metric metric = metric(member);
        return difference(member, boundaryNs) >= MIN_VALUE_RATIO
                ? Optional.of(member.name() + ' ' + MetricValue.of(metric, near).text() + " to "
                        + MetricValue.of(metric, far).text())
                : Optional.empty();
    }

    /** Returns by what factor a row differs between the states; NaN unless it has met both. */
    private static double difference(final ScenarioMember member, final double boundaryNs) {
        final double ratio = medianValue(member, ns -> ns > boundaryNs) / medianValue(member, ns -> ns <= boundaryNs);
        return Math.max(ratio, 1 / ratio);
    }

    private static double medianValue(final ScenarioMember member, final DoublePredicate isInState) {
        return Summary.of(samples(member).stream()
                        .filter(sample -> isInState.test(sample.latencyNs()))
                        .mapToDouble(CoreToCoreSample::value)
                        .toArray())
                .median();
    }

    private static double median(final double[] values, final DoublePredicate isIncluded) {
        return Summary.of(Arrays.stream(values).filter(isIncluded).toArray()).median();
    }

    private static double[] sortedLatenciesNs(final List<ScenarioMember> members) {
        return members.stream()
                .flatMap(member -> samples(member).stream())
                .mapToDouble(CoreToCoreSample::latencyNs)
                .sorted()
                .toArray();
    }

    private static List<CoreToCoreSample> samples(final ScenarioMember member) {
        return CoreToCoreSample.of(member.row(), metric(member));
    }

    private static Metric metric(final ScenarioMember member) {
        return member.row().suite().filter(SuiteDescriptor::messageLatency).isPresent()
                ? Metrics.P50
                : Metrics.THROUGHPUT;
    }
}
