package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.Schedule;

/** Factory of the progress displays. Stateless. */
public final class ProgressListeners {
    private ProgressListeners() {}

    /** Returns a live display for an interactive terminal, and append-only output otherwise. */
    public static ProgressListener create(final Terminal terminal, final Schedule schedule) {
        return terminal.isInteractive()
                ? new LiveProgress(terminal, schedule)
                : new PlainProgress(terminal.out(), schedule, System::nanoTime);
    }
}
