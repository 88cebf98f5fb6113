package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.engine.ProgressListener;
import java.util.Optional;

/** Factory of the progress displays. Stateless. */
public final class ProgressListeners {
    private ProgressListeners() {}

    /** Returns a display on standard error: the provisional tables on a terminal, and otherwise a line per scenario and round. */
    public static ProgressListener create(final Terminal terminal, final EtaEstimator eta) {
        final Optional<ScreenSize> size = terminal.isInteractive() ? ScreenSize.ofStandardError() : Optional.empty();
        return size.isPresent()
                ? new LiveProgress(
                        System.err, () -> ScreenSize.ofStandardError().orElseGet(size::get), eta, System::nanoTime)
                : new PlainProgress(System.err, eta, System::nanoTime);
    }
}
