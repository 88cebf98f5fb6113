package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.plan.RunPlan;

/** Factory of the progress displays. Stateless. */
public final class ProgressListeners {
    private ProgressListeners() {}

    /** Returns a live display for an interactive terminal, and append-only output otherwise. */
    public static ProgressListener create(final Terminal terminal, final RunPlan plan) {
        return terminal.isInteractive()
                ? new LiveProgress(terminal, plan)
                : new PlainProgress(terminal.out(), plan, System::nanoTime);
    }
}
