package io.fizeau.bench.coordinator.sweep;

import io.fizeau.bench.coordinator.plan.ForkPlan;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunRecorder;
import io.fizeau.bench.coordinator.source.Testbed;
import io.fizeau.bench.coordinator.source.WarmSearch;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SweepResult;
import io.fizeau.results.slo.SloLimit;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Runs a rate sweep. In each round, every transport that has not finished starts one fork, for one step or for several.
 * The order is shuffled by the seed, so that a period of host noise does not bias one transport. Results are persisted
 * before the next fork starts. Not thread-safe.
 */
public final class SweepRunner {

    private final SweepPlan plan;
    private final Testbed testbed;
    private final ProgressListener progress;
    private final GracefulShutdown shutdown;
    private final Map<PlannedRow, RowSweep> rowSweeps = new LinkedHashMap<>();
    private int round; // of the stored steps; written by run and searchWarm
    private int forkRound; // determines the order and the seeds of the forks; written by run

    /**
     * Creates a sweep.
     *
     * @param testbed runs the steps; the caller keeps ownership.
     * @param shutdown signals an early stop.
     */
    public SweepRunner(
            final SweepPlan plan,
            final Testbed testbed,
            final ProgressListener progress,
            final GracefulShutdown shutdown) {

        this.plan = plan;
        this.testbed = testbed;
        this.progress = progress;
        this.shutdown = shutdown;
        plan.rows().rows().forEach(row -> rowSweeps.put(row, new RowSweep(row, plan)));
    }

    /**
     * Runs the sweep until it completes or is interrupted.
     *
     * @param folder the run folder; its manifest is consistent at all times.
     * @return the outcome; a transport that sustained no rate counts as failed.
     */
    public RunOutcome run(final RunFolder folder, final RunRecorder recorder) {
        recorder.onSweep(toManifestEntry(), Map.of());
        for (List<PlannedRow> unfinished = unfinishedRows();
                !unfinished.isEmpty() && !isStopped(recorder);
                unfinished = unfinishedRows()) {
            final List<PlannedRow> order = plan.executionOrder(unfinished, forkRound);
            for (int position = 0; position < order.size() && !isStopped(recorder); position++) {
                runFork(folder, recorder, order.get(position), position);
            }
            if (!isStopped(recorder)) {
                recorder.onRoundEnd();
            }
            round++;
            forkRound++;
        }
        final long failedRowCount = rowSweeps.values().stream()
                .filter(rowSweep -> rowSweep.result().sustainedPerSecond() == 0)
                .count();
        return new RunOutcome(!isStopped(recorder), recorder.writeError(), failedRowCount);
    }

    private void runFork(
            final RunFolder folder, final RunRecorder recorder, final PlannedRow baseRow, final int position) {
        Objects.requireNonNull(rowSweeps.get(baseRow)).beginFork();
        final Optional<WarmSearch> search =
                plan.searchesWarm() ? testbed.warmSearch(folder, baseRow, forkRound) : Optional.empty();
        if (search.isPresent()) {
            searchWarm(folder, recorder, baseRow, search.get());
        } else {
            runStep(folder, recorder, baseRow, position, (row, fork) -> testbed.runStep(folder, row, fork, forkRound));
        }
    }

    /** Each step has a round of its own, so that no comparison pairs it with that of another row. */
    private void searchWarm(
            final RunFolder folder, final RunRecorder recorder, final PlannedRow baseRow, final WarmSearch search) {
        final RowSweep rowSweep = Objects.requireNonNull(rowSweeps.get(baseRow));
        try (search) {
            PlannedRow last;
            do {
                last = rowSweep.rowAt(rowSweep.nextRate().orElseThrow());
                runStep(folder, recorder, baseRow, 0, search::runStep);
                recorder.onRoundEnd();
                round++;
            } while (rowSweep.continuesInFork() && !isStopped(recorder));
            final Optional<ForkOutcome> failure = isStopped(recorder) ? Optional.empty() : search.finish();
            if (failure.isPresent() && !isStopped(recorder)) {
                recorder.add(last, round - 1, 1, failure.get());
                progress.onMessage(last + " FAILED: " + failure.get().reason());
            }
        }
    }

    private boolean isStopped(final RunRecorder recorder) {
        return shutdown.isRequested() || !recorder.writeError().isEmpty();
    }

    private List<PlannedRow> unfinishedRows() {
        return rowSweeps.entrySet().stream()
                .filter(entry -> entry.getValue().nextRate().isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    private void runStep(
            final RunFolder folder,
            final RunRecorder recorder,
            final PlannedRow baseRow,
            final int position,
            final BiFunction<PlannedRow, ForkPlan, ForkOutcome> launcher) {
        final RowSweep rowSweep = Objects.requireNonNull(rowSweeps.get(baseRow));
        final double rate = rowSweep.nextRate().orElseThrow();
        final PlannedRow row = rowSweep.rowAt(rate);
        final String title = "[" + (recorder.forkCount() + 1) + ", about "
                + NumberFormats.estimate(estimateRemainingTime()) + " left] " + row + " ... ";
        progress.onDetail(title);

        final int index = recorder.forkCount();
        final ForkOutcome outcome = launcher.apply(row, rowSweep.forkAt(rate));
        final boolean isInterrupted = shutdown.isRequested() && !outcome.isOk();
        recorder.add(row, round, position, isInterrupted ? outcome.asInterrupted() : outcome);
        if (isInterrupted || !recorder.writeError().isEmpty()) {
            return;
        }
        final Run run = folder.reader().readAllForks();
        final Row recorded = run.rows().stream()
                .filter(each ->
                        each.forks().stream().anyMatch(fork -> fork.entry().index() == index))
                .findFirst()
                .orElseThrow();
        final RowSweep.Report report = rowSweep.onFork(rate, run, recorded);
        recorder.onSweep(toManifestEntry(), report.notes());
        progress.onMessage(title + report.text());
    }

    private Duration estimateRemainingTime() {
        return rowSweeps.values().stream().map(RowSweep::estimateRemainingTime).reduce(Duration.ZERO, Duration::plus);
    }

    private SweepResult toManifestEntry() {
        return new SweepResult(
                plan.limits().stream().map(SloLimit::text).toList(),
                plan.needs(),
                plan.requiredRates(),
                plan.initialRatePerSecond(),
                plan.precision(),
                plan.rounds(),
                rowSweeps.values().stream().map(RowSweep::result).toList());
    }
}
