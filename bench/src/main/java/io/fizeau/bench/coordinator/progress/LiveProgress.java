package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.suite.Suites;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.run.Run;
import io.fizeau.results.table.ProvisionalText;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The display on a terminal: the provisional tables, and below them a status line. It is redrawn in place before forks
 * start, and never exceeds the screen, because lines that have scrolled away cannot be erased. Used by one thread.
 */
final class LiveProgress implements ProgressListener {
    private static final String TITLE = "Provisional result. Ctrl-C stops the run and keeps its complete rounds.";

    private static final String ELLIPSIS = "...";

    /** Room for the terminal's echo of Ctrl-C, which must not wrap the status line. */
    private static final int STATUS_MARGIN = 3;

    /** The tables take at most the inverse of this of a run's time, beyond {@link #FREE_RENDER_NS}. */
    private static final int RUN_TO_RENDER_RATIO = 30;

    /** Covers the class loading for the first tables. */
    private static final long FREE_RENDER_NS = TimeUnit.SECONDS.toNanos(3);

    private final PrintStream out;
    private final Supplier<ScreenSize> screenSize;
    private final EtaEstimator eta;
    private final LongSupplier clockNs;
    private final long startNs;

    // Written by the events.
    private ScreenSize screen;
    private @Nullable Supplier<Optional<Run>> newResults;
    private List<String> tables = List.of();
    private String activity = "";
    private List<String> drawnLines = List.of();
    private long renderNs;

    LiveProgress(
            final PrintStream out,
            final Supplier<ScreenSize> screenSize,
            final EtaEstimator eta,
            final LongSupplier clockNs) {
        this.out = out;
        this.screenSize = screenSize;
        this.eta = eta;
        this.clockNs = clockNs;
        this.startNs = clockNs.getAsLong();
        this.screen = screenSize.get();
    }

    @Override
    public void onStep(final String description) {
        onDetail(description + " ...");
    }

    @Override
    public void onDetail(final String description) {
        activity = description;
        draw("");
    }

    @Override
    public void onMessage(final String line) {
        draw(line + '\n');
    }

    @Override
    public void onForksStart(final List<PlannedRow> rows) {
        start(
                rows,
                title(rows.get(0)) + ": "
                        + (rows.size() == 1 ? rows.get(0).name() : rows.size() + " forks in time slices"));
    }

    @Override
    public void onControlStart(final PlannedRow row) {
        start(List.of(row), title(row) + ": control of " + row.name());
    }

    @Override
    public void onProfileStart(final PlannedRow row, final String description) {
        start(List.of(row), description);
    }

    @Override
    public void onForkEnd(final PlannedRow row, final Duration time, final Supplier<Optional<Run>> results) {
        eta.onForkEnd(row, time);
        newResults = results;
    }

    @Override
    public void onScenarioEnd(final Supplier<Optional<Run>> results) {
        eta.onIdle();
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
    }

    @Override
    public void close() {
        screen = screenSize.get();
        out.print(erasure());
        out.flush();
        drawnLines = List.of();
    }

    private static String title(final PlannedRow row) {
        return Suites.of(row.benchmark())
                .map(suite -> suite.descriptor().title())
                .orElse(row.scenarioLabel());
    }

    /** Rendering only here skips the other forks of a group, and the last fork, which the final result follows. */
    private void start(final List<PlannedRow> rows, final String description) {
        eta.onForksStart(rows);
        screen = screenSize.get();
        final long nowNs = clockNs.getAsLong();
        if (newResults != null && renderNs <= FREE_RENDER_NS + (nowNs - startNs) / RUN_TO_RENDER_RATIO) {
            tables = newResults
                    .get()
                    .map(run -> ProvisionalText.tables(run, screen.columns() - 1))
                    .orElse(tables);
            newResults = null;
            renderNs += clockNs.getAsLong() - nowNs;
        }
        onDetail(description);
    }

    private void draw(final String permanentText) {
        final List<String> lines = visibleTables(screen.lines() - 1);
        lines.replaceAll(line -> truncate(line, screen.columns() - 1));
        lines.add(truncate(eta.status() + ControlCharacters.escape(activity), screen.columns() - STATUS_MARGIN));
        out.print(erasure() + permanentText + String.join("\n", lines));
        out.flush();
        drawnLines = lines;
    }

    private List<String> visibleTables(final int height) {
        final List<String> lines = new ArrayList<>();
        if (tables.isEmpty() || height < 2) {
            return lines;
        }
        lines.addAll(List.of("", TITLE));
        lines.addAll(tables);
        lines.add("");
        if (lines.size() > height) {
            lines.removeIf(String::isEmpty);
        }
        if (lines.size() > height) {
            final int hiddenCount = lines.size() - height + 1;
            lines.subList(height - 1, lines.size()).clear();
            lines.add("... and " + hiddenCount + " more lines");
        }
        return lines;
    }

    /** Returns the ECMA-48 sequence that erases the display. A terminal that became narrower has wrapped its lines. */
    private String erasure() {
        final int height = drawnLines.stream()
                .mapToInt(line -> 1 + Math.max(0, line.length() - 1) / screen.columns())
                .sum();
        // Line by line, because some terminals save a screen that is erased as a whole in their history.
        return "\r\033[K" + "\033[A\033[K".repeat(Math.max(0, height - 1));
    }

    private static String truncate(final String line, final int width) {
        return line.length() <= width ? line : line.substring(0, Math.max(0, width - ELLIPSIS.length())) + ELLIPSIS;
    }
}
