package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.CoreToCoreSample;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoublePredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the core-to-core latency of a run, and the rows that changed with it. Immutable. */
final class CoreToCoreText {
    /** A rarer state hardly affects a result, and may be an error of the probe. */
    private static final double MIN_STATE_FRACTION = 0.05;

    /** The speed of a shared host varies by less than this between the two groups of slices. */
    private static final double MIN_VALUE_RATIO = 1.25;

    /** Such a factor between the states leaves only ordinary noise of a twofold range. */
    private static final double MIN_RANGE_RATIO = 1.6;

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
                .collect(Collectors.groupingBy(member -> cpus(member.row()), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static List<String> cpus(final Row row) {
        return Stream.of(Notes.CPU.client(), Notes.CPU.server())
                .map(row.successfulForks().get(0)::note)
                .toList();
    }

    /** Returns the latency of each pair of CPUs, or its two states; empty if it was not measured. */
    String latency() {
        final String values = groups.stream()
                .map(CoreToCoreText::sortedLatenciesNs)
                .map(latenciesNs -> stateBoundaryNs(latenciesNs).stream()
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
            stateBoundaryNs(latenciesNs).ifPresent(boundaryNs -> {
                final String states =
                        "core-to-core latencies, " + NumberFormats.duration(median(latenciesNs, ns -> ns <= boundaryNs))
                                + " and " + NumberFormats.duration(median(latenciesNs, ns -> ns > boundaryNs));
                final DoubleSummaryStatistics factors = members.stream()
                        .mapToDouble(member -> slowdown(member, boundaryNs))
                        .filter(factor -> factor >= MIN_VALUE_RATIO)
                        .summaryStatistics();
                if (hasRowInOneState(members, boundaryNs)) {
                    lines.add("Some rows met only one of two " + states + ": add rounds.");
                } else if (factors.getCount() > 0) {
                    lines.add(String.format(
                            Locale.ROOT,
                            "The host had two %s, which change %s by up to %.1fx.",
                            states,
                            NumberFormats.pluralize(factors.getCount(), "row"),
                            factors.getMax()));
                }
            });
        }
        return lines;
    }

    /** Returns whether the two states account for forks that differ twofold. */
    boolean explainsRange(final ScenarioMember member) {
        return groups.stream()
                .filter(members -> members.contains(member))
                .flatMapToDouble(members -> stateBoundaryNs(sortedLatenciesNs(members)).stream())
                .anyMatch(boundaryNs -> slowdown(member, boundaryNs) >= MIN_RANGE_RATIO);
    }

    /** Returns whether a row has missed a state that another row of its scenario has met. */
    private boolean hasRowInOneState(final List<ScenarioMember> members, final double boundaryNs) {
        // The rows of a screening have no ratio, and their model counts the states as noise.
        return members.stream()
                .filter(member -> !TuningStage.SCREENING.includes(member.key().params()))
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
        final OptionalDouble boundary = stateBoundaryNs(latenciesNs);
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
                        : "The tables mix both states. These rows differ by a quarter or more, from the first to the second. "
                                + valuesByScenario.entrySet().stream()
                                        .map(scenario ->
                                                scenario.getKey() + ": " + String.join(", ", scenario.getValue()) + '.')
                                        .collect(Collectors.joining(" "))));
    }

    private static Optional<String> valuesByState(final ScenarioMember member, final double boundaryNs) {
        final double near = medianValue(member, ns -> ns <= boundaryNs);
        final double far = medianValue(member, ns -> ns > boundaryNs);
        final Metric metric = metric(member);
        return slowdown(member, boundaryNs) >= MIN_VALUE_RATIO
                ? Optional.of(member.name() + ' ' + MetricValue.of(metric, near).text() + " to "
                        + MetricValue.of(metric, far).text())
                : Optional.empty();
    }

    /** Returns by what factor a row is slower in the far state; NaN unless it has met both. */
    private static double slowdown(final ScenarioMember member, final double boundaryNs) {
        final double ratio = medianValue(member, ns -> ns > boundaryNs) / medianValue(member, ns -> ns <= boundaryNs);
        return metric(member).equals(Metrics.P50) ? ratio : 1 / ratio;
    }

    private static double medianValue(final ScenarioMember member, final DoublePredicate isInState) {
        return Summary.of(samples(member).stream()
                        .filter(sample -> isInState.test(sample.latencyNs()))
                        .mapToDouble(CoreToCoreSample::value)
                        .toArray())
                .median();
    }

    /** Returns the latency that separates two states; empty if there was only one. */
    private static OptionalDouble stateBoundaryNs(final double[] sortedNs) {
        final int rareCount = (int) (MIN_STATE_FRACTION * sortedNs.length);
        final double boundaryNs = Math.sqrt(sortedNs[rareCount] * sortedNs[sortedNs.length - 1 - rareCount]);
        return sortedNs[sortedNs.length - 1 - rareCount] >= CoreToCoreSample.MIN_STATE_RATIO * sortedNs[rareCount]
                        && median(sortedNs, ns -> ns > boundaryNs)
                                >= CoreToCoreSample.MIN_STATE_RATIO * median(sortedNs, ns -> ns <= boundaryNs)
                ? OptionalDouble.of(boundaryNs)
                : OptionalDouble.empty();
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
