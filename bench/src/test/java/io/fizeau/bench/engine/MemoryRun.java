package io.fizeau.bench.engine;

import io.fizeau.results.run.ComparisonPlan;
import io.fizeau.results.run.ForkData;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.JmhMetric;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.RoundCounts;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.StoppingStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Records the successful forks of a gated comparison of two jars without files, which would slow a simulation down. */
final class MemoryRun implements RunWriter {
    static final RunChecks GATE = new RunChecks(List.of(), 0, true, false);

    private final Run template;
    private final Map<RowKey, List<ForkResult>> forks = new LinkedHashMap<>();
    private Optional<StoppingStatus> status = Optional.empty();
    private int forkCount;
    private int finishedRounds;

    /** Takes the files and the variants from a stored run. */
    MemoryRun(Run template) {
        this.template = template;
    }

    @Override
    public Optional<Run> read() {
        ComparisonPlan plan = template.manifest().comparison();
        Manifest manifest = new Manifest(
                "",
                true,
                "",
                "",
                "",
                "",
                JarRows.TOPOLOGY,
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                new RoundCounts(finishedRounds, finishedRounds, 0),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                status,
                Optional.empty(),
                List.of(),
                Map.of(),
                "none",
                new ComparisonPlan(plan.baseline(), plan.variants(), plan.order(), List.of(), GATE, false));
        List<Row> rows = forks.entrySet().stream()
                .map(row -> new Row(row.getKey(), row.getValue(), Optional.empty()))
                .toList();
        return Optional.of(new Run(template.location(), template.files(), manifest, true, rows, List.of(), List.of()));
    }

    @Override
    public void add(PlannedRow row, int round, int orderInRound, ForkOutcome outcome) {
        RowKey key = new RowKey(row.benchmark(), row.params());
        double score =
                Objects.requireNonNull(outcome.result()).getPrimaryResult().getScore();
        JmhMetric primary =
                new JmhMetric(score, 0, Map.of(), "ns/op", List.of(new ForkData(List.of(score), List.of())));
        JmhResult result = new JmhResult(
                row.benchmark(), "avgt", 1, "", List.of(), Map.of(), primary, Map.of(), Map.of(), Map.of(), List.of());
        ForkEntry entry = new ForkEntry(
                forkCount++,
                round,
                orderInRound,
                "",
                key,
                true,
                "",
                outcome.startedAt().toString(),
                outcome.endedAt().toString(),
                outcome.notes(),
                List.of());
        forks.computeIfAbsent(key, any -> new ArrayList<>()).add(new ForkResult(entry, Optional.of(result), 0));
    }

    @Override
    public int forkCount() {
        return forkCount;
    }

    @Override
    public void onStoppingStatus(StoppingStatus state, int rounds) {
        status = Optional.of(state);
    }

    @Override
    public void onRoundEnd() {
        finishedRounds++;
    }

    @Override
    public String writeError() {
        return "";
    }

    @Override
    public void onScenarios(List<PlannedScenario> scenarios) {}

    @Override
    public void onMethodChange(PlannedScenario scenario) {
        scenario.rows().forEach(row -> forks.remove(new RowKey(row.benchmark(), row.params())));
    }

    @Override
    public void abandon(PlannedRow row, String reason) {}
}
