package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.plan.RunPlan;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/** Append-only progress output for logs and pipes: one line per fork, and an occasional table. Used by one thread. */
public final class PlainProgress implements ProgressListener {
    /** The total fork time after which a long first round prints an interim table. */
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
    public PlainProgress(final PrintStream out, final RunPlan plan, final LongSupplier clockNs) {
        this.out = out;
        this.table = new InterimTable(plan.rows());
        this.eta = new EtaEstimator(plan, clockNs);
        this.rounds = plan.rounds();
    }

    @Override
    public void onStep(final String description) {
        out.println(description + " ...");
    }

    @Override
    public void onNote(final String line) {
        out.println(line);
    }

    @Override
    public void onFork(final int index, final int round, final PlannedRow fork) {
        beforeStart(round);
        openLine(fork);
        eta.onForkStart();
    }

    @Override
    public void onGroup(final int round, final List<PlannedRow> rows) {
        beforeStart(round);
        out.println(prefix() + ProgressListener.groupName(rows) + " ...");
        eta.onStart(rows.size());
    }

    private void beforeStart(final int newRound) {
        round = newRound;
        if (!hasShownTable && eta.elapsedNs() >= FIRST_TABLE_DELAY.toNanos()) {
            printTable();
        }
    }

    private String prefix() {
        return "[" + (eta.finished() + 1) + '/' + eta.forks() + ", round " + (round + 1) + '/' + rounds + ", "
                + EtaEstimator.format(eta.remaining()) + " left] ";
    }

    private void openLine(final PlannedRow fork) {
        out.print(prefix() + fork + " ... ");
        isLineOpen = true;
    }

    private void closeLine(final PlannedRow fork, final String result) {
        out.println(isLineOpen ? result : "  " + fork + ": " + result);
        isLineOpen = false;
        eta.onForkEnd();
    }

    @Override
    public void onResult(final PlannedRow fork, final String metric, final double value, final String unit) {
        table.add(fork, value, unit);
        closeLine(fork, InterimTable.format(value, unit) + " (" + metric + ')');
    }

    @Override
    public void onFailure(final PlannedRow fork, final String reason) {
        table.addFailure(fork);
        closeLine(fork, "FAILED: " + reason);
    }

    @Override
    public void onEstimates(final List<String> estimates, final int rounds, final int forks) {
        this.rounds = rounds;
        eta.replan(forks);
        estimates.forEach(out::println);
    }

    @Override
    public void onRound(final int round) {
        // After rounds 1, 2, 4, 8 and so on, unless the result follows at once.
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
