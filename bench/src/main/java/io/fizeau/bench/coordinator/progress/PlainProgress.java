package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.results.metric.MetricValue;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/** Append-only progress output for logs and pipes: one line per fork, and an occasional table. Used by one thread. */
public final class PlainProgress implements ProgressListener {
    /** If the first round takes longer than this, an interim table is printed before the round ends. */
    private static final Duration FIRST_TABLE_DELAY = Duration.ofSeconds(25);

    private final PrintStream out;
    private final InterimTable table;
    private final EtaEstimator eta;
    private int rounds;
    private int round;
    private boolean isLineOpen;
    private boolean hasShownTable;

    /**
     * Creates the progress output.
     *
     * @param clockNs a monotonic clock in nanoseconds.
     */
    public PlainProgress(final PrintStream out, final Schedule schedule, final LongSupplier clockNs) {
        this.out = out;
        this.table = new InterimTable(schedule.rows());
        this.eta = new EtaEstimator(schedule, clockNs);
        this.rounds = schedule.rounds();
    }

    @Override
    public void onStep(final String description) {
        out.println(description + " ...");
    }

    @Override
    public void onMessage(final String line) {
        out.println(line);
    }

    @Override
    public void onForkStart(final int index, final int round, final PlannedRow row) {
        beforeStart(round);
        openLine(row);
        eta.onForkStart();
    }

    @Override
    public void onGroupStart(final int round, final List<PlannedRow> rows) {
        beforeStart(round);
        out.println(prefix() + ProgressListener.groupName(rows) + " ...");
        eta.onGroupStart(rows.size());
    }

    private void beforeStart(final int newRound) {
        round = newRound;
        if (!hasShownTable && eta.elapsedNs() >= FIRST_TABLE_DELAY.toNanos()) {
            printTable();
        }
    }

    private String prefix() {
        return "[" + (eta.finishedForks() + 1) + '/' + eta.totalForks() + ", round " + (round + 1) + '/' + rounds + ", "
                + EtaEstimator.format(eta.remaining()) + " left] ";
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
        table.add(row, value);
        closeLine(row, value.text() + " (" + value.metric().label() + ')');
    }

    @Override
    public void onFailure(final PlannedRow row, final String reason) {
        table.addFailure(row);
        closeLine(row, "FAILED: " + reason);
    }

    @Override
    public void onEstimates(final List<String> estimates, final int rounds, final int totalForks) {
        this.rounds = rounds;
        eta.updateTotalForks(totalForks);
        estimates.forEach(out::println);
    }

    @Override
    public void onRoundEnd(final int round) {
        // Prints a table after rounds 1, 2, 4, 8 and so on, unless the final result follows immediately.
        if (Integer.bitCount(round + 1) == 1 && (round == 0 || round + 1 < rounds)) {
            printTable();
        }
    }

    private void printTable() {
        hasShownTable = true;
        out.println();
        table.lines().forEach(out::println);
        out.println();
    }
}
