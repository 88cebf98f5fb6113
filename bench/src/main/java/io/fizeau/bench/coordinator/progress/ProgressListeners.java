package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.Schedule;

/** Factory of the progress displays. Stateless. */
public final class ProgressListeners {
    private ProgressListeners() {}

    /** Returns a display on standard error: one line that is redrawn on a terminal, and otherwise a line per fork. */
    public static ProgressListener create(final Terminal terminal, final Schedule schedule) {
        return terminal.isInteractive()
                ? new LiveProgress(terminal.onStandardError(), schedule)
                : new PlainProgress(System.err, schedule, System::nanoTime);
    }
}
