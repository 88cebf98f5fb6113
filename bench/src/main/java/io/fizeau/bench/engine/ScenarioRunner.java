package io.fizeau.bench.engine;

import io.fizeau.results.run.MeasurementMethod;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Measures one scenario, round by round, with the method of its {@link MethodChoice}. After a change of the method it drops the
 * scenario's sound forks and repeats their rounds, so no result mixes methods. Failures and violations remain. Used by one thread.
 */
final class ScenarioRunner {
    private final Context context;
    private final MethodChoice choice;
    private final Map<PlannedRow, List<Integer>> soundRounds = new LinkedHashMap<>();
    private boolean hasReportedLowMemory; // written by runGroup

    /** Receives each fork that counts, and records it. */
    interface Recorder {
        void record(PlannedRow row, int round, ForkOutcome outcome);
    }

    /**
     * What the scenarios of a run share.
     *
     * @param isStopped returns whether the run must end now.
     */
    record Context(
            Schedule schedule,
            RunWriter writer,
            Function<PlannedRow, ForkLauncher> launchers,
            GroupStarter groups,
            UnslicedForks unslicedForks,
            ProgressListener progress,
            BooleanSupplier isStopped) {}

    ScenarioRunner(final PlannedScenario scenario, final Context context) {
        this.context = context;
        this.choice = new MethodChoice(
                scenario, context.launchers().apply(scenario.rows().getFirst()), context.progress()::onMessage);
    }

    /** Returns the time of the controls and of their spare groups. */
    Duration unrecordedTime() {
        return choice.unrecordedTime();
    }

    /**
     * Runs one fork of each of some rows, or fewer if the run is stopped.
     *
     * @param rows in execution order.
     * @param isAbandoned returns whether a row gets no more forks.
     */
    void run(
            final List<PlannedRow> rows,
            final int round,
            final Predicate<PlannedRow> isAbandoned,
            final Recorder recorder) {
        final NavigableMap<Integer, List<PlannedRow>> pending = new TreeMap<>(Map.of(round, new ArrayList<>(rows)));
        choice.beginRound();
        while (!pending.isEmpty() && !isStopped()) {
            final int current = pending.firstKey();
            final List<PlannedRow> remaining = pending.firstEntry().getValue();
            remaining.removeIf(isAbandoned);
            if (remaining.isEmpty()) {
                pending.remove(current);
                choice.beginRound();
                continue;
            }
            final MeasurementMethod method = choice.scenario().method();
            final Map<PlannedRow, ForkOutcome> outcomes = choice.scenario().isSliced()
                    ? runSliced(List.copyOf(remaining), current)
                    : Map.of(remaining.getFirst(), runAlone(remaining.getFirst(), current));
            if (choice.scenario().method() != method) {
                restart(pending);
            }
            outcomes.forEach((row, outcome) -> {
                recorder.record(row, current, outcome);
                remaining.remove(row);
                if (outcome.isSound()) {
                    soundRounds.computeIfAbsent(row, _ -> new ArrayList<>()).add(current);
                }
            });
        }
    }

    private void restart(final Map<Integer, List<PlannedRow>> pending) {
        context.writer().onMethodChange(choice.scenario());
        if (!soundRounds.isEmpty()) {
            context.progress()
                    .onMessage("Repeating the earlier rounds of "
                            + choice.scenario().label() + " with that method.");
        }
        soundRounds.forEach((row, rounds) -> rounds.forEach(
                round -> pending.computeIfAbsent(round, _ -> new ArrayList<>()).add(row)));
        soundRounds.clear();
        // The rows keep the order that the schedule gives them in each round.
        pending.forEach((round, rows) -> {
            final List<PlannedRow> order = context.schedule().executionOrder(round).stream()
                    .flatMap(List::stream)
                    .toList();
            rows.sort(Comparator.comparingInt(order::indexOf));
        });
    }

    private ForkOutcome runAlone(final PlannedRow row, final int round) {
        context.progress().onForksStart(List.of(row));
        final ForkOutcome outcome =
                context.unslicedForks().measure(context.launchers().apply(row), row, ownRound(row, round));
        final String reason = choice.scenario().reason();
        return reason.isEmpty() ? outcome : outcome.withNotes(Map.of(Notes.UNSLICED, reason));
    }

    /** Counts only the rounds in which a row takes part. What a fork alternates by round would otherwise repeat in every other one. */
    private int ownRound(final PlannedRow row, final int round) {
        return context.schedule().forkCount(row, 0, round);
    }

    /** Runs the control and one slice group of the rows, and returns the forks that count. The other rows must run again. */
    private Map<PlannedRow, ForkOutcome> runSliced(final List<PlannedRow> rows, final int round) {
        final Optional<Map<PlannedRow, ForkOutcome>> spare = choice.takeSpareGroup(rows);
        if (spare.isPresent()) {
            return asGroup(spare.get(), Map.of());
        }
        checkMemory(rows);
        final Map<PlannedRow, ForkOutcome> lone = choice.scenario().isSliced() ? runControl(rows, round) : Map.of();
        checkMemory(rows); // the control has shown how much the forks need
        final Map<PlannedRow, ForkOutcome> group =
                choice.scenario().isSliced() ? runGroup(rows, round, lone) : Map.of();
        final Map<PlannedRow, ForkOutcome> counted = MethodChoice.withFailures(group, lone);
        return choice.scenario().isSliced()
                ? counted
                : MethodChoice.withFailures(counted, choice.unexplainedFailures());
    }

    /** A scenario that has results keeps its method, in smaller groups. */
    private void checkMemory(final List<PlannedRow> rows) {
        if (choice.scenario().isSliced()
                && soundRounds.isEmpty()
                && !context.groups().fitsTwoForks(rows)) {
            choice.giveUpSlices("too little memory for two forks");
        }
    }

    /** Runs a lone fork of each row that still needs its control. */
    private Map<PlannedRow, ForkOutcome> runControl(final List<PlannedRow> rows, final int round) {
        final Map<PlannedRow, ForkOutcome> lone = new LinkedHashMap<>();
        for (final PlannedRow row : rows) {
            if (choice.needsControl(row) && !isStopped()) {
                context.progress().onControlStart(row);
                final ForkOutcome outcome = context.launchers().apply(row).run(row, ownRound(row, round));
                lone.put(row, outcome);
                context.groups().onLoneFork(row, outcome);
            }
        }
        choice.onLoneForks(lone);
        return lone;
    }

    private Map<PlannedRow, ForkOutcome> runGroup(
            final List<PlannedRow> rows, final int round, final Map<PlannedRow, ForkOutcome> lone) {
        context.progress().onForksStart(rows);
        final PlannedScenario scenario = choice.scenario();
        final int suspensionCount = JobControl.awaitRunning();
        final BooleanSupplier wasSuspended = () -> suspensionCount != JobControl.suspensionCount();
        final Random random = new Random(context.schedule().seed()
                + ((long) round << Integer.SIZE)
                + context.writer().forkCount());
        final Map<PlannedRow, GroupMember> forks;
        try {
            forks = context.groups().run(scenario, rows, random, () -> isStopped() || wasSuspended.getAsBoolean());
        } catch (final IOException e) {
            choice.giveUpSlices("no Unix socket can be created: " + e.getMessage());
            return Map.of();
        }
        final Map<PlannedRow, ForkOutcome> group = new LinkedHashMap<>();
        forks.forEach((row, fork) -> group.put(row, fork.outcome()));
        // Many tools send SIGCONT after SIGTERM, so a stop comes first.
        if (isStopped()) {
            return asGroup(group, Map.of());
        }
        final Map<PlannedRow, ForkOutcome> kept;
        if (wasSuspended.getAsBoolean()) {
            context.progress().onMessage("The run was suspended: repeating the forks that were running.");
            kept = unexplainedBySuspension(group, forks);
        } else {
            reportLowMemory(group.size(), rows.size());
            kept = choice.checkDistortions(group);
        }
        return asGroup(
                choice.scenario().equals(scenario) ? choice.checkControl(kept, lone) : kept,
                group.size() == 1 && hasReportedLowMemory
                        ? Map.of(Notes.UNSLICED, "too little memory for the whole group")
                        : Map.of());
    }

    private static Map<PlannedRow, ForkOutcome> unexplainedBySuspension(
            final Map<PlannedRow, ForkOutcome> group, final Map<PlannedRow, GroupMember> forks) {
        return MethodChoice.only(
                group,
                (row, outcome) -> outcome.hasViolation()
                        || (outcome.failedRegardlessOfSlices()
                                && Objects.requireNonNull(forks.get(row)).hasExitedByItself()));
    }

    /** The rows that did not fit into the group form the next one. */
    private void reportLowMemory(final int groupSize, final int rowCount) {
        if (groupSize < rowCount && !hasReportedLowMemory) {
            context.progress()
                    .onMessage("Low memory: only " + groupSize + " of " + rowCount
                            + " forks run together, so the confidence intervals are wider.");
            hasReportedLowMemory = true;
        }
    }

    /** Names the forks' group after the position of its first fork in the run. */
    private Map<PlannedRow, ForkOutcome> asGroup(
            final Map<PlannedRow, ForkOutcome> forks, final Map<Note, String> furtherNotes) {
        final Map<Note, String> notes = new HashMap<>(furtherNotes);
        notes.put(Notes.SLICE_GROUP, Integer.toString(context.writer().forkCount()));
        final Map<PlannedRow, ForkOutcome> group = new LinkedHashMap<>(forks);
        group.replaceAll((_, outcome) -> outcome.withNotes(notes));
        return group;
    }

    private boolean isStopped() {
        return context.isStopped().getAsBoolean();
    }
}
