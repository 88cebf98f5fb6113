package io.fizeau.results.grid;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.suite.Metric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rows that differ only in some factors. The factors of a suite's rows are the options in their specs. Those of any other JMH
 * benchmark are its parameters, the methods of its class, and the classes of its package that have the same methods. Immutable.
 */
public final class ParameterGrid {
    /** The best rows of a screening that are measured again. */
    private static final int FINALISTS = 3;

    /** A row that is worse than the best by this factor was not just unlucky, and is no finalist. */
    private static final double HOPELESS_FACTOR = 4;

    private final RunEvaluation evaluation;
    private final String benchmark;
    private final String title;
    private final Metric metric;
    private final List<Factor> factors;
    private final List<Cell> cells;
    private final List<Cell> confirmed;

    /** Creates the grid of some rows, given their values of the factors. */
    ParameterGrid(
            final RunEvaluation evaluation,
            final String benchmark,
            final String title,
            final List<Factor> factors,
            final Map<List<String>, ScenarioMember> members) {
        this.evaluation = evaluation;
        this.benchmark = benchmark;
        this.title = title;
        this.factors = factors;
        final ScenarioMember first = members.values().iterator().next();
        final Metric lead = evaluation.leadMetric(first);
        this.metric = lead.withThreshold(evaluation.checks().of(first.key()).margin(lead.threshold()));
        this.cells = members.entrySet().stream()
                .map(member -> Cell.of(evaluation, member.getValue(), metric, member.getKey()))
                .toList();
        this.confirmed = cells.stream()
                .filter(_ -> isScreening(first.key()))
                .flatMap(cell -> evaluation
                        .findMember(new RowKey(
                                cell.key().benchmark(),
                                TuningStage.CONFIRMATION.applyTo(cell.key().params())))
                        .map(member -> Cell.of(evaluation, member, metric, cell.levels()))
                        .stream())
                .toList();
    }

    private boolean isScreening(final RowKey key) {
        return evaluation.run().isTuning() && TuningStage.SCREENING.includes(key.params());
    }

    /** Returns the grids of a run: each screening, and any other rows that can be paired. */
    public static List<ParameterGrid> allOf(final RunEvaluation evaluation) {
        return evaluation.run().manifest().sweep().isPresent() ? List.of() : new GridFinder(evaluation).grids();
    }

    /** Returns the compared metric, with the threshold that applies. */
    public Metric metric() {
        return metric;
    }

    /** Returns the short name of the benchmark, of its class if the grid has several methods, or {@code package.*} if it has several classes. */
    public String benchmark() {
        return benchmark;
    }

    /** Returns the benchmark, and what the rows share. It says if the effects come from a screening. */
    public String title() {
        return isScreening(cells.getFirst().key()) && center().isEmpty()
                ? title + ", " + TuningStage.SCREENING.label()
                : title;
    }

    /** Returns whether a factor is something that users choose. The numbers of a JMH benchmark are mostly the size of its input. */
    public boolean isChoice(final Factor factor) {
        return !factor.isQuantity()
                || isBaseline(factor)
                || evaluation.member(cells.getFirst().key()).row().suite().isPresent();
    }

    /** Returns whether {@code --baseline} names a value of a factor. */
    public boolean isBaseline(final Factor factor) {
        return evaluation
                .jmhBaseline()
                .filter(baseline -> baseline.parameterName().equals(factor.name())
                        && factor.values().contains(baseline.value()))
                .isPresent();
    }

    /** Estimates the effects: from the {@link #center} if there is one, and otherwise over all settings. */
    public Effects effects() {
        final Optional<Cell> center = centerCell();
        return new Effects(
                metric,
                factors,
                center.isPresent() ? freshCells() : withLaterFailures(),
                evaluation.run().hasManifest(),
                evaluation
                        .jmhBaseline()
                        .map(baseline -> Map.of(baseline.parameterName(), baseline.value()))
                        .orElse(Map.of()),
                center);
    }

    /** Returns the best row of a tuning's confirmation for which that has also changed each option alone. */
    public Optional<RowKey> center() {
        return centerCell().map(Cell::key);
    }

    private Optional<Cell> centerCell() {
        return bestFirst(confirmed).stream()
                .filter(cell -> IntStream.range(0, factors.size())
                        .allMatch(factor -> !neighbours(cell, factor, confirmed).isEmpty()
                                || bestFirst(neighbours(cell, factor, cells)).isEmpty()))
                .findFirst();
    }

    /** Returns the rows of the confirmation, and those that have already failed in the screening. */
    private List<Cell> freshCells() {
        final List<List<String>> levels = confirmed.stream().map(Cell::levels).toList();
        return Stream.concat(
                        confirmed.stream(),
                        cells.stream().filter(cell -> !cell.isUsable() && !levels.contains(cell.levels())))
                .toList();
    }

    /** Returns the rows, with the problem of any that has failed in the confirmation. */
    private List<Cell> withLaterFailures() {
        return cells.stream()
                .map(cell -> confirmed.stream()
                        .filter(later -> !later.isUsable() && later.levels().equals(cell.levels()))
                        .findFirst()
                        .orElse(cell))
                .toList();
    }

    /** Returns the effects by factor and reference. The choices lead, and among the parameters the largest effect. */
    public List<List<Effect>> inOrder(final Effects effects) {
        return effects.all().stream()
                .collect(Collectors.groupingBy(
                        effect -> List.of(effect.factor().name(), effect.reference()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparing(
                                (List<Effect> own) -> !isBaseline(own.getFirst().factor()))
                        .thenComparing(own -> own.getFirst().factor().kind())
                        .thenComparing(own -> !isChoice(own.getFirst().factor()))
                        .thenComparingDouble(own -> -own.getLast().loss()))
                .toList();
    }

    private List<Cell> bestFirst(final List<Cell> candidates) {
        return candidates.stream()
                .filter(Cell::isUsable)
                .sorted(Comparator.comparingDouble(cell -> cell.cost(metric)))
                .toList();
    }

    /** Returns the rows that differ from one only in a factor. */
    private static List<Cell> neighbours(final Cell center, final int factor, final List<Cell> candidates) {
        final List<String> setting = center.setting(factor);
        return candidates.stream()
                .filter(cell ->
                        cell.setting(factor).equals(setting) && !cell.levels().equals(center.levels()))
                .toList();
    }

    /**
     * Returns the rows of a screening that its confirmation needs besides the baseline: the best ones, and for each option the best and
     * the worst of those that differ from the winner only in that.
     */
    public List<RowKey> finalists() {
        // A row without allocation has no ratio, but it is the best.
        final List<Cell> ranking = cells.stream()
                .filter(cell -> Double.isFinite(cell.log()))
                .sorted(Comparator.comparingDouble(cell -> cell.cost(metric)))
                .toList();
        if (ranking.isEmpty()) {
            return List.of();
        }
        final Cell winner = ranking.getFirst();
        final Set<RowKey> keys = new LinkedHashSet<>();
        ranking.stream()
                .limit(FINALISTS)
                .filter(cell -> cell.cost(metric) - winner.cost(metric) < Math.log(HOPELESS_FACTOR))
                .forEach(cell -> keys.add(cell.key()));
        for (int factor = 0; factor < factors.size(); factor++) {
            final List<Cell> neighbours = neighbours(winner, factor, ranking);
            if (!neighbours.isEmpty()) {
                keys.add(neighbours.getFirst().key());
                keys.add(neighbours.getLast().key());
            }
        }
        keys.removeIf(key -> evaluation.run().tunedFrom(key).isEmpty());
        return new ArrayList<>(keys);
    }

    /** Returns how many {@link #finalists} to expect, given the number of values of each option. */
    public static int typicalFinalistCount(final IntStream valueCounts) {
        return FINALISTS - 1 + valueCounts.map(count -> Math.min(2, count - 1)).sum();
    }
}
