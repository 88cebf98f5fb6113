package io.fizeau.bench.coordinator.runner;

import io.fizeau.core.error.TransportException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** Explains in one line why JMH failed. Stateless. */
final class FailureReason {
    private FailureReason() {}

    /**
     * Returns the message of the root cause. JMH wraps a benchmark's exception several times, partly as suppressed
     * exceptions.
     */
    static String of(final Throwable thrown) {
        final Set<Throwable> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        final Deque<Throwable> queue = new ArrayDeque<>(List.of(thrown));
        Throwable rootCause = thrown;
        while (!queue.isEmpty()) {
            final Throwable next = queue.poll();
            if (visited.add(next)) {
                if (next instanceof TransportException) {
                    return oneLine(String.valueOf(next.getMessage()));
                }
                rootCause = next;
                if (next.getCause() != null) {
                    queue.add(next.getCause());
                }
                queue.addAll(List.of(next.getSuppressed()));
            }
        }
        // The message of such an error is only the name of the missing member or the exhausted memory.
        final String message = rootCause.getMessage();
        return oneLine(
                message == null || rootCause instanceof LinkageError || rootCause instanceof VirtualMachineError
                        ? rootCause.toString()
                        : message);
    }

    private static String oneLine(final String text) {
        return text.lines().findFirst().orElse("").strip();
    }
}
