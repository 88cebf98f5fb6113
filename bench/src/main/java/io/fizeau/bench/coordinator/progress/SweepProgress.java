package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.engine.ProgressListener;

/**
 * Append-only progress output for a sweep. It prints one line for each step (a fork at one offered rate) with the
 * step's verdict, so that the user can follow the search. Used by one thread.
 */
public final class SweepProgress implements ProgressListener {
    private static final String CLEAR_LINE = "\r\033[K";

    private final Terminal terminal;

    private boolean isDetailShown;

    /** Creates the progress output for a terminal. */
    public SweepProgress(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void onStep(final String description) {
        clearDetail();
        terminal.out().println(description + " ...");
    }

    @Override
    public void onDetail(final String description) {
        if (terminal.isInteractive()) {
            terminal.out().print(CLEAR_LINE + terminal.truncate(description));
            isDetailShown = true;
        }
    }

    @Override
    public void onMessage(final String line) {
        clearDetail();
        terminal.out().println(line);
    }

    @Override
    public void close() {
        clearDetail();
        terminal.out().println();
    }

    private void clearDetail() {
        if (isDetailShown) {
            terminal.out().print(CLEAR_LINE);
            isDetailShown = false;
        }
    }
}
