package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.Run;
import io.fizeau.results.table.ProvisionalText;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Append-only progress output for logs and pipes: one line per scenario and round. Used by one thread. */
public final class PlainProgress implements ProgressListener {
    private static final long DETAIL_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    /** A repeated control delays its scenario's line by minutes, so it gets a line after this time without output. */
    private static final long CONTROL_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);

    /** Forks that would keep a log silent for longer announce their start and their time. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    private static final int MAX_NAMES = 6;

    private final PrintStream out;
    private final LongSupplier clockNs;

    private final EtaEstimator eta;
    private int printedForks;
    private long lastLineNs;

    /**
     * Creates the progress output.
     *
     * @param clockNs a monotonic clock in nanoseconds.
     */
    public PlainProgress(final PrintStream out, final EtaEstimator eta, final LongSupplier clockNs) {
        this.out = out;
        this.clockNs = clockNs;
        this.eta = eta;
        this.lastLineNs = clockNs.getAsLong();
    }

    @Override
    public void onStep(final String description) {
        onMessage(description + " ...");
    }

    @Override
    public void onDetail(final String text) {
        if (clockNs.getAsLong() - lastLineNs >= DETAIL_INTERVAL_NS) {
            onStep(text);
        }
    }

    @Override
    public void onMessage(final String line) {
        lastLineNs = clockNs.getAsLong();
        out.println(line);
    }

    @Override
    public void onForksStart(final List<PlannedRow> rows) {
        eta.onForksStart(rows);
        final Duration time = rows.stream().map(eta::forkTime).reduce(Duration.ZERO, Duration::plus);
        if (time.plusNanos(clockNs.getAsLong() - lastLineNs).compareTo(MAX_SILENCE) > 0) {
            onStep(eta.status() + rows.get(0).scenarioLabel() + ": "
                    + (rows.size() > MAX_NAMES
                            ? rows.size() + " rows"
                            : rows.stream().map(PlannedRow::name).collect(Collectors.joining(", ")))
                    + ", about "
                    + NumberFormats.estimate(time));
        }
    }

    @Override
    public void onControlStart(final PlannedRow row) {
        eta.onForksStart(List.of(row));
        if (clockNs.getAsLong() - lastLineNs >= CONTROL_INTERVAL_NS) {
            onStep(eta.status() + row.scenarioLabel() + ": control of " + row.name());
        }
    }

    @Override
    public void onProfileStart(final PlannedRow row, final String description) {
        eta.onForksStart(List.of(row));
        onStep(eta.status() + description);
    }

    @Override
    public void onForkEnd(final PlannedRow row, final Duration time, final Supplier<Optional<Run>> results) {
        eta.onForkEnd(row, time);
    }

    @Override
    public void onScenarioEnd(final Supplier<Optional<Run>> results) {
        eta.onIdle();
        results.get().ifPresent(run -> {
            ProvisionalText.scenarioLines(run, printedForks).forEach(line -> onMessage(eta.status() + line));
            printedForks = run.manifest().forks().size();
        });
    }

    @Override
    public void onRoundEnd(final int rounds, final Map<PlannedRow, Integer> remainingForks) {
        eta.onRoundEnd(rounds, remainingForks);
    }

    @Override
    public void onNextSchedule(final Schedule schedule) {
        eta.continueWith(schedule);
    }

    @Override
    public void onSuiteEnd(final Supplier<Optional<Run>> results) {
        eta.onSuiteEnd();
        results.get().ifPresent(run -> {
            ProvisionalText.lastTable(run).forEach(this::onMessage);
            onMessage("");
        });
    }
}
