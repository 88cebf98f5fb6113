package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.settings.LaunchSettings.Terminal;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.progress.PlainProgress.InterimTable;
import io.fizeau.bench.coordinator.progress.PlainProgress.TimeLeft;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * A table that is written over in place, with what runs now and the time left below it. Refreshed once a second by a thread of its
 * own, which is cheap beside a fork that measures; all state is guarded by this object's lock.
 */
public final class LiveProgress implements Progress {
    private static final String UP = "\033[%dA\r";
    private static final String CLEAR_LINE = "\033[K";
    private static final String CLEAR_BELOW = "\033[J";

    private final Terminal terminal;
    private final InterimTable table;
    private final TimeLeft timeLeft;
    private final ScheduledExecutorService ticker;
    private final ScheduledFuture<?> ticks;
    private int rounds;
    private List<String> estimates = List.of();
    private String now = "";
    private int drawnLines;
    private boolean isMeasuring;
    private boolean isClosed;

    /**
     * Starts to show.
     *
     * @param terminal an interactive one.
     */
    public LiveProgress(final Terminal terminal, final RunPlan plan) {
        this.terminal = terminal;
        this.table = new InterimTable(plan.rows());
        this.timeLeft = new TimeLeft(plan, System::nanoTime);
        this.rounds = plan.rounds();
        this.ticker = Executors.newSingleThreadScheduledExecutor(task -> PinnedThreads.daemon("progress", task));
        this.ticks = ticker.scheduleAtFixedRate(this::draw, 1, 1, TimeUnit.SECONDS);
    }

    @Override
    public synchronized void onStep(final String what) {
        now = what + " ...";
        draw();
    }

    @Override
    public synchronized void onDetail(final String what) {
        now = what;
        draw();
    }

    @Override
    public synchronized void onNote(final String line) {
        erase();
        terminal.out().println(line);
        draw();
    }

    @Override
    public synchronized void onFork(final int index, final int round, final Row fork) {
        now = "round " + (round + 1) + '/' + rounds + "  " + fork;
        isMeasuring = true;
        timeLeft.onForkStart();
        draw();
    }

    @Override
    public synchronized void onGroup(final int round, final List<Row> rows) {
        now = "round " + (round + 1) + '/' + rounds + "  " + Progress.groupName(rows);
        isMeasuring = true;
        timeLeft.onStart(rows.size());
        draw();
    }

    @Override
    public synchronized void onEstimates(final List<String> estimates, final int rounds, final int forks) {
        erase();
        this.estimates = estimates;
        this.rounds = rounds;
        timeLeft.replan(forks);
        draw();
    }

    @Override
    public synchronized void onResult(final Row fork, final String metric, final double value, final String unit) {
        timeLeft.onForkEnd();
        table.add(fork, value, unit);
        draw();
    }

    @Override
    public synchronized void onFailure(final Row fork, final String reason) {
        timeLeft.onForkEnd();
        table.addFailure(fork);
        onNote("FAILED  " + fork + ": " + reason);
    }

    @Override
    public synchronized void onRound(final int round) {
        draw();
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            ticks.cancel(false);
            ticker.shutdownNow();
            erase();
        }
    }

    private synchronized void draw() {
        if (isClosed) {
            return;
        }
        final List<String> lines = new ArrayList<>(table.lines());
        lines.addAll(estimates);
        lines.add(status());
        final StringBuilder text = new StringBuilder();
        if (drawnLines > 0) {
            text.append(String.format(Locale.ROOT, UP, drawnLines));
        }
        lines.forEach(line -> text.append(terminal.fit(line)).append(CLEAR_LINE).append('\n'));
        drawnLines = lines.size();
        terminal.out().print(text);
    }

    private String status() {
        final String left = TimeLeft.format(timeLeft.left());
        return isMeasuring
                ? String.format(Locale.ROOT, "[%d/%d, %s left] %s", timeLeft.finished(), timeLeft.forks(), left, now)
                : String.format(Locale.ROOT, "[then %s of rounds] %s", left, now);
    }

    private void erase() {
        if (drawnLines > 0) {
            terminal.out().print(String.format(Locale.ROOT, UP, drawnLines) + CLEAR_BELOW);
            drawnLines = 0;
        }
    }
}
