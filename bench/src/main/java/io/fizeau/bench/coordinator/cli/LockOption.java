package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings.Terminal;
import io.fizeau.bench.coordinator.runner.JmhLock;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Whether to wait for another measurement on this machine, the same for every command that measures. Written by picocli. */
final class LockOption {
    private static final int PLAIN_PERIOD_S = 60;

    @Option(names = "--wait", order = 1, description = "wait until no other measurement runs on this machine")
    private boolean isWaiting;

    /** Returns this option for a child process. */
    List<String> arguments() {
        return isWaiting ? List.of("--wait") : List.of();
    }

    /**
     * Does something while no other measurement runs on this machine.
     *
     * @param terminal is told for how long it has waited.
     * @param work what to do.
     * @param <T> what it gives.
     * @return what it gave.
     */
    <T> T holding(final Terminal terminal, final Supplier<T> work) {
        final LongConsumer onWaiting =
                seconds -> terminal.showSeconds("waiting for another measurement to end", seconds, PLAIN_PERIOD_S);
        return JmhLock.holding(isWaiting ? onWaiting : null, work);
    }
}
