package io.fizeau.bench.engine;

import io.fizeau.results.run.MeasurementMethod;
import io.fizeau.results.run.Notes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * Chooses the method of one scenario from the evidence of its forks, and decides which forks of a slice group count. It only moves on to
 * the next {@link MeasurementMethod}, and the engine then starts the scenario again. Not thread-safe.
 */
final class MethodChoice {
    private final ForkLauncher launcher;
    private final Consumer<String> messages;
    private final Set<PlannedRow> probedRows = new HashSet<>();
    private final Set<PlannedRow> confirmedRows = new HashSet<>(); // their control has agreed with the slices
    private final Set<PlannedRow> suspectedRows = new HashSet<>(); // they seemed distorted once in this round

    /** The groups of a control's repeated attempts. They serve as the next rounds, so the run has not only the one that agreed. */
    private final List<Map<PlannedRow, ForkOutcome>> spareGroups = new ArrayList<>();

    // Written by the events.
    private PlannedScenario scenario;
    private SliceControl control = new SliceControl();
    private Duration unrecordedTime = Duration.ZERO;

    /**
     * Starts with the planned method.
     *
     * @param launcher that of any row of the scenario.
     * @param messages receives a sentence for the user about each change.
     */
    MethodChoice(final PlannedScenario scenario, final ForkLauncher launcher, final Consumer<String> messages) {
        this.scenario = scenario;
        this.launcher = launcher;
        this.messages = messages;
    }

    /** Returns the scenario with its current method. */
    PlannedScenario scenario() {
        return scenario;
    }

    /** Returns the time of the controls and of their spare groups. */
    Duration unrecordedTime() {
        return unrecordedTime;
    }

    /** Forgets the suspicions of the previous round. */
    void beginRound() {
        suspectedRows.clear();
        control = new SliceControl();
    }

    /** Returns whether a row's next slices need a lone fork beside them. */
    boolean needsControl(final PlannedRow row) {
        return scenario.controlledRows().contains(row) && !confirmedRows.contains(row);
    }

    /** Removes the oldest spare group of exactly these rows, once their slices are confirmed. */
    Optional<Map<PlannedRow, ForkOutcome>> takeSpareGroup(final List<PlannedRow> rows) {
        final Optional<Map<PlannedRow, ForkOutcome>> spare = spareGroups.stream()
                .filter(group -> group.keySet().equals(Set.copyOf(rows)))
                .filter(_ -> rows.stream().noneMatch(this::needsControl))
                .findFirst();
        spare.ifPresent(group -> {
            spareGroups.remove(group);
            unrecordedTime = unrecordedTime.minus(ForkOutcome.wallClockTime(group.values()));
        });
        return spare;
    }

    /** Examines the lone forks of a control before its slices run. A fork can rule slices out, or need long ones. */
    void onLoneForks(final Map<PlannedRow, ForkOutcome> lone) {
        unrecordedTime = unrecordedTime.plus(ForkOutcome.wallClockTime(lone.values()));
        lone.forEach((row, outcome) -> {
            final String obstacle = outcome.notes().get(Notes.UNSLICED);
            if (obstacle != null && scenario.isSliced()) {
                giveUpSlices(obstacle);
            } else if (outcome.isOk()
                    && probedRows.add(row)
                    && scenario.method() == MeasurementMethod.SLICED
                    && launcher.needsBlocks(row, outcome)) {
                change(MeasurementMethod.BLOCKS, "a server is slow, or cannot be stopped");
            }
        });
    }

    /** Lets the forks run alone from now on. */
    void giveUpSlices(final String reason) {
        messages.accept("Measuring " + scenario.label() + " without time slices: " + reason);
        change(MeasurementMethod.ALONE, reason);
    }

    private void onDistortion(final String reason) {
        if (scenario.method() == MeasurementMethod.SLICED
                && launcher.hasBlocks(scenario.rows().getFirst())) {
            messages.accept("Measuring " + scenario.label() + " in blocks instead of short time slices: " + reason);
            change(MeasurementMethod.BLOCKS, reason);
        } else {
            giveUpSlices(reason);
        }
    }

    /** What one method has shown says nothing about the next. */
    private void change(final MeasurementMethod method, final String reason) {
        scenario = scenario.with(method, reason);
        spareGroups.clear();
        confirmedRows.clear();
        control.restart();
    }

    /** Returns the forks that failed in slices, if no further attempt has shown whether slices caused that. They count. */
    Map<PlannedRow, ForkOutcome> unexplainedFailures() {
        return control.unexplainedFailures();
    }

    /**
     * Returns the forks of a group that count. If slices distorted one, the whole group is repeated, so that its forks remain paired.
     * Host noise can look like a distortion, so a row must show one twice in a round to change the method.
     */
    Map<PlannedRow, ForkOutcome> checkDistortions(final Map<PlannedRow, ForkOutcome> group) {
        final Map<PlannedRow, ForkOutcome> distorted =
                only(group, (_, outcome) -> outcome.isDueToSlices() && !outcome.hasViolation());
        for (final Map.Entry<PlannedRow, ForkOutcome> fork : distorted.entrySet()) {
            final PlannedRow row = fork.getKey();
            final String reason = fork.getValue().reason();
            if (!fork.getValue().notes().containsKey(Notes.SLICE_DISTORTION) || !suspectedRows.add(row)) {
                onDistortion(reason + " (" + row.name() + ')');
                break;
            }
            messages.accept("Repeating this round's forks, because time slices may have biased " + row + ": " + reason);
        }
        return distorted.isEmpty()
                ? group
                : only(group, (_, outcome) -> outcome.hasViolation() || outcome.failedRegardlessOfSlices());
    }

    /** Returns the forks of a group that the lone forks of its control do not contradict, and the failures that slices do not explain. */
    Map<PlannedRow, ForkOutcome> checkControl(
            final Map<PlannedRow, ForkOutcome> group, final Map<PlannedRow, ForkOutcome> lone) {
        final Map<PlannedRow, ForkOutcome> sliced =
                only(group, (row, outcome) -> lone.containsKey(row) && !outcome.hasViolation());
        if (sliced.isEmpty()) {
            return group;
        }
        final SliceControl.Conclusion conclusion = control.add(sliced, lone);
        if (!conclusion.mustRepeat()) {
            sliced.keySet().stream()
                    .filter(row -> !conclusion.failures().containsKey(row))
                    .forEach(confirmedRows::add);
            return withFailures(group, conclusion.failures());
        }
        unrecordedTime = unrecordedTime.plus(ForkOutcome.wallClockTime(group.values()));
        if (group.values().stream().allMatch(ForkOutcome::isSound)) {
            spareGroups.add(group);
        }
        if (!conclusion.distortion().isEmpty()) {
            // Longer slices do not help forks that fail because they are alive together.
            if (sliced.values().stream().allMatch(ForkOutcome::isOk)) {
                onDistortion(conclusion.distortion());
            } else {
                giveUpSlices(conclusion.distortion());
            }
        }
        return withFailures(
                only(group, (row, outcome) -> !sliced.containsKey(row) && !outcome.isSound()), conclusion.failures());
    }

    /** Returns a copy with the forks that meet a condition, in their order. */
    static Map<PlannedRow, ForkOutcome> only(
            final Map<PlannedRow, ForkOutcome> forks, final BiPredicate<PlannedRow, ForkOutcome> counts) {
        final Map<PlannedRow, ForkOutcome> kept = new LinkedHashMap<>(forks);
        kept.entrySet().removeIf(fork -> !counts.test(fork.getKey(), fork.getValue()));
        return kept;
    }

    /** Returns a copy in which the unsound ones of other forks replace the outcomes of their rows, except for a violation. */
    static Map<PlannedRow, ForkOutcome> withFailures(
            final Map<PlannedRow, ForkOutcome> forks, final Map<PlannedRow, ForkOutcome> others) {
        final Map<PlannedRow, ForkOutcome> merged = new LinkedHashMap<>(forks);
        only(others, (_, outcome) -> !outcome.isSound())
                .forEach((row, outcome) ->
                        merged.merge(row, outcome, (kept, failure) -> kept.hasViolation() ? kept : failure));
        return merged;
    }
}
