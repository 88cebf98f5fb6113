package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * A progress display that redraws one line with the current activity and the remaining time. A daemon
 * thread refreshes the display once a second, which adds negligible load to a running fork. All state is guarded by
 * {@code this}.
 */
public final class LiveProgress implements ProgressListener {

    private static final String CLEAR_LINE = "\r\033[K";

    private final Terminal terminal;

    private final EtaEstimator eta;
    private final ScheduledExecutorService scheduler;
    private final ScheduledFuture<?> refreshTask;
    private int rounds;

    private String activity = "";

    private boolean isMeasuring;
    private boolean isClosed;

    /**
     * Starts the display.
     *
     * @param terminal an interactive terminal.
     */
    public LiveProgress(final Terminal terminal, final Schedule schedule) {
        this.terminal = terminal;

        this.eta = new EtaEstimator(schedule, System::nanoTime);
        this.rounds = schedule.rounds();
        this.scheduler = Executors.newSingleThreadScheduledExecutor(task -> PinnedThreads.newDaemon("progress", task));
        this.refreshTask = scheduler.scheduleAtFixedRate(this::draw, 1, 1, TimeUnit.SECONDS);
    }

    @Override
    public synchronized void onStep(final String description) {
        activity = description + " ...";
        draw();
    }

    @Override
    public synchronized void onDetail(final String description) {
        activity = description;
        draw();
    }

    @Override
    public synchronized void onMessage(final String line) {
        erase();
        terminal.out().println(line);
        draw();
    }

    @Override
    public synchronized void onForkStart(final int index, final int round, final PlannedRow row) {
        activity = "round " + (round + 1) + '/' + rounds + "  " + row;
        isMeasuring = true;
        eta.onForkStart();
        draw();
    }

    @Override
    public synchronized void onGroupStart(final int round, final List<PlannedRow> rows) {
        activity = "round " + (round + 1) + '/' + rounds + "  " + ProgressListener.groupName(rows);
        isMeasuring = true;
        eta.onGroupStart(rows.size());
        draw();
    }

    @Override
    public synchronized void onEstimates(final List<String> estimates, final int rounds, final int totalForks) {

        this.rounds = rounds;
        eta.updateTotalForks(totalForks);
        draw();
    }

    @Override
    public synchronized void onResult(final PlannedRow row, final MetricValue value) {
        eta.onForkEnd();

        draw();
    }

    @Override
    public synchronized void onFailure(final PlannedRow row, final String reason) {
        eta.onForkEnd();

        onMessage("FAILED  " + row + ": " + reason);
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            refreshTask.cancel(false);
            scheduler.shutdownNow();
            erase();
        }
    }

    private synchronized void draw() {
        if (!isClosed) {
            terminal.out().print(CLEAR_LINE + terminal.truncate(status()));
        }
    }

    private String status() {
        final String remaining = NumberFormats.estimate(eta.remaining());
        return isMeasuring
                ? String.format(
                        Locale.ROOT, "[%d/%d, %s left] %s", eta.finishedForks(), eta.totalForks(), remaining, activity)
                : String.format(Locale.ROOT, "[rounds will take %s] %s", remaining, activity);
    }

    private void erase() {
        terminal.out().print(CLEAR_LINE);
    }
}
