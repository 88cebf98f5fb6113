package io.fizeau.validation;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.results.document.NumberFormats;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A display of the current self-test and the remaining time: one redrawn line on an interactive terminal, and
 * otherwise one line per self-test. Used by one thread.
 */
public final class SelfTestProgress implements ProgressListener {
    private static final String CLEAR_LINE = "\r\033[K";

    private final Terminal terminal;
    private final LongSupplier clockNs;
    private List<Duration> plannedTimes = List.of();
    private String title = "";
    private int currentIndex;
    private long currentStartNs;
    private int forkCount;

    private @Nullable String lastFailure;

    /**
     * Creates the display.
     *
     * @param clockNs a monotonic clock in nanoseconds.
     */
    public SelfTestProgress(final Terminal terminal, final LongSupplier clockNs) {
        this.terminal = terminal;
        this.clockNs = clockNs;
    }

    /** Sets the planned time of each self-test, in execution order. */
    void onPlan(final List<Duration> times) {
        plannedTimes = List.copyOf(times);
    }

    void onSelfTestStart(final int index, final String name, final String description) {
        title = name + ": " + description;
        currentIndex = index;
        currentStartNs = clockNs.getAsLong();
        forkCount = 0;
        show("", true);
    }

    void onSeriesStart(final int count) {
        forkCount = count;
        lastFailure = null;
    }

    /** Returns the last failure of the current fork series, or null. */
    @Nullable
    String lastFailure() {
        return lastFailure;
    }

    /** Returns the estimated time of the unfinished self-tests. */
    Duration remainingTime() {
        Duration remaining = Duration.ZERO;
        for (int i = currentIndex; i < plannedTimes.size(); i++) {
            remaining = remaining.plus(plannedTimes.get(i));
        }
        final Duration elapsed = Duration.ofNanos(clockNs.getAsLong() - currentStartNs);
        final Duration planned = plannedTimes.isEmpty() ? Duration.ZERO : plannedTimes.get(currentIndex);
        return remaining.minus(elapsed.compareTo(planned) < 0 ? elapsed : planned);
    }

    @Override
    public void onStep(final String description) {
        show(description, false);
    }

    @Override
    public void onDetail(final String description) {
        show(description, false);
    }

    @Override
    public void onMessage(final String line) {
        erase();
        terminal.out().println(line);
        terminal.out().flush();
    }

    @Override
    public void onForkStart(final int index, final int round, final PlannedRow row) {
        show("fork " + (index + 1) + '/' + forkCount + ' ' + row, false);
    }

    @Override
    public void onFailure(final PlannedRow row, final String reason) {
        lastFailure = row + ": " + reason;
    }

    @Override
    public void onRoundEnd(final int round) {
        // Nothing to show.
    }

    @Override
    public void close() {
        erase();
        terminal.out().flush();
    }

    private void show(final String detail, final boolean isNewSelfTest) {
        if (plannedTimes.isEmpty() || !(isNewSelfTest || terminal.isInteractive())) {
            return;
        }
        final String line = String.format(
                Locale.ROOT,
                "[%d/%d, %s left] %s%s",
                currentIndex + 1,
                plannedTimes.size(),
                NumberFormats.estimate(remainingTime()),
                title,
                detail.isEmpty() ? "" : " (" + detail + ')');
        erase();
        terminal.out().print(terminal.truncate(line));
        if (!terminal.isInteractive()) {
            terminal.out().println();
        }
        terminal.out().flush();
    }

    private void erase() {
        if (terminal.isInteractive()) {
            terminal.out().print(CLEAR_LINE);
        }
    }
}
