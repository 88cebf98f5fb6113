package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.runner.JmhLock;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The {@code --wait} option of the commands that measure. Written by picocli. */
final class LockOption {
    private static final int LOG_INTERVAL_SECONDS = 30;

    @Option(names = "--wait", order = 1, description = "wait until no other measurement runs on this machine")
    private boolean shouldWait;

    /** Returns the arguments that pass this option on to a child process. */
    List<String> arguments() {
        return shouldWait ? List.of("--wait") : List.of();
    }

    /**
     * Runs a task while holding the machine-wide measurement lock, and returns its result.
     *
     * @param terminal shows the time spent waiting for the lock.
     */
    <T> T withLock(final Terminal terminal, final Supplier<T> task) {
        final LongConsumer onWaiting = seconds ->
                terminal.showElapsed("waiting for another measurement to end", seconds, LOG_INTERVAL_SECONDS);
        return JmhLock.withLock(shouldWait ? onWaiting : null, task);
    }
}
