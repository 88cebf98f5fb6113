package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.engine.PlannedScenario;
import io.fizeau.results.run.RowKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Selects the benchmarks that the difference between the variants may affect, before any is measured. Used once, by one thread. */
final class ImpactAnalysis {
    private static final int PLAIN_PROGRESS_INTERVAL_S = 10;

    private final JarPlan plan;
    private final CodeDifference difference;
    private final BriefRunner runner;
    private final Terminal terminal;
    private final long startNs = System.nanoTime();
    private String stage = ""; // written by select, as are the counts
    private int finishedCount;
    private int totalCount;
    private long shownSeconds; // written by showProgress

    ImpactAnalysis(
            final JarPlan plan,
            final CodeDifference difference,
            final AgentWorkspace workspace,
            final Terminal terminal) {
        this.plan = plan;
        this.difference = difference;
        this.runner = new BriefRunner(workspace, plan.arguments().passedOnWithoutProfilers(), this::showProgress);
        this.terminal = terminal;
    }

    /** Runs each benchmark briefly on each side, until one of them shows that it is affected. */
    Selection select() throws IOException, InterruptedException {
        final Map<RowKey, String> reasons = new HashMap<>();
        final Map<String, List<JarFork>> forksByVariant = new LinkedHashMap<>();
        for (final PlannedScenario scenario : plan.schedule().scenarios()) {
            final List<JarFork> forks = scenario.rows().stream().map(plan::fork).toList();
            difference
                    .declaredReason(forks)
                    .ifPresent(reason -> reasons.put(forks.get(0).benchmark().key(), reason));
            forks.forEach(fork -> forksByVariant
                    .computeIfAbsent(fork.variant().name(), any -> new ArrayList<>())
                    .add(fork));
        }
        for (final Map.Entry<String, List<JarFork>> side : forksByVariant.entrySet()) {
            final List<JarFork> forks = side.getValue();
            forks.removeIf(fork -> reasons.containsKey(fork.benchmark().key()));
            stage = side.getKey();
            finishedCount = 0;
            totalCount = forks.size();
            for (final List<JarFork> group : groupByJvm(forks)) {
                final List<BriefRun> runs = runner.run(group);
                for (int i = 0; i < group.size(); i++) {
                    final JarFork fork = group.get(i);
                    observedReason(fork, runs.get(i))
                            .ifPresent(reason -> reasons.put(fork.benchmark().key(), reason));
                    finishedCount++;
                }
            }
        }
        if (terminal.isInteractive()) {
            terminal.out().print("\r\033[K");
        }
        return new Selection(
                reasons, "no changed class was loaded in a brief run, and no changed file is referenced (--affected)");
    }

    /** If only a class that an earlier benchmark has loaded speaks against this one, a JVM of its own decides. */
    private Optional<String> observedReason(final JarFork fork, final BriefRun run)
            throws IOException, InterruptedException {
        final Optional<String> reason = difference.observedReason(fork.benchmark(), run);
        return reason.isEmpty()
                        && difference
                                .observedReason(fork.benchmark(), run.withInherited())
                                .isPresent()
                ? difference.observedReason(
                        fork.benchmark(), runner.run(List.of(fork)).get(0))
                : reason;
    }

    private static Collection<List<JarFork>> groupByJvm(final List<JarFork> forks) {
        return forks.stream()
                .collect(Collectors.groupingBy(
                        fork -> List.of(
                                fork.benchmark().entry().getUserClassQName(),
                                fork.benchmark().java(fork.variant()),
                                fork.benchmark().jvmArgs(fork.variant())),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
    }

    private void showProgress(final int finishedInGroup) {
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
        if (seconds > shownSeconds) {
            shownSeconds = seconds;
            terminal.showElapsed(
                    "selecting the affected benchmarks: " + (finishedCount + finishedInGroup) + " of " + totalCount
                            + " brief runs of " + stage,
                    seconds,
                    PLAIN_PROGRESS_INTERVAL_S);
        }
    }
}
