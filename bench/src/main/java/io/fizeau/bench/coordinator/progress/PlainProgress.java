package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Append-only progress output for logs and pipes: one line per fork. Used by one thread. */
public final class PlainProgress implements ProgressListener {
    private static final long DETAIL_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final PrintStream out;
    private final LongSupplier clockNs;

    private final EtaEstimator eta;
    private int rounds;
    private int round;
    private boolean isLineOpen;
    private long lastDetailNs;

    /**
     * Creates the progress output.
     *
     * @param clockNs a monotonic clock in nanoseconds.
     */
    public PlainProgress(final PrintStream out, final Schedule schedule, final LongSupplier clockNs) {
        this.out = out;
        this.clockNs = clockNs;

        this.eta = new EtaEstimator(schedule, clockNs);
        this.rounds = schedule.rounds();
    }

    @Override
    public void onStep(final String description) {
        lastDetailNs = clockNs.getAsLong();
        out.println(description + " ...");
    }

    @Override
    public void onDetail(final String text) {
        if (clockNs.getAsLong() - lastDetailNs >= DETAIL_INTERVAL_NS) {
            onStep(text);
        }
    }

    @Override
    public void onMessage(final String line) {
        out.println(line);
    }

    @Override
    public void onForkStart(final int index, final int round, final PlannedRow row) {
        this.round = round;
        openLine(row);
        eta.onForkStart();
    }

    @Override
    public void onGroupStart(final int round, final List<PlannedRow> rows) {
        this.round = round;
        out.println(prefix() + ProgressListener.groupName(rows) + " ...");
        eta.onGroupStart(rows.size());
    }

    private String prefix() {
        return "[" + (eta.finishedForks() + 1) + '/' + eta.totalForks() + ", round " + (round + 1) + '/' + rounds + ", "
                + NumberFormats.estimate(eta.remaining()) + " left] ";
    }

    private void openLine(final PlannedRow row) {
        out.print(prefix() + row + " ... ");
        isLineOpen = true;
    }

    private void closeLine(final PlannedRow row, final String result) {
        out.println(isLineOpen ? result : "  " + row + ": " + result);
        isLineOpen = false;
        eta.onForkEnd();
    }

    @Override
    public void onResult(final PlannedRow row, final MetricValue value) {

        closeLine(row, value.text() + " (" + value.metric().label() + ')');
    }

    @Override
    public void onFailure(final PlannedRow row, final String reason) {

        closeLine(row, "FAILED: " + reason);
    }

    @Override
    public void onEstimates(final List<String> estimates, final int rounds, final int totalForks) {
        this.rounds = rounds;
        eta.updateTotalForks(totalForks);
        estimates.forEach(out::println);
    }
}
