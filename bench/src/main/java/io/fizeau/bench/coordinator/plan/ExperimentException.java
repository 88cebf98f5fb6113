package io.fizeau.bench.coordinator.plan;

import io.fizeau.core.error.TransportException;
import java.util.function.Supplier;

/** An invalid experiment. It names the key at fault, so that the command can report the line of the experiment file. */
public final class ExperimentException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String key;

    /**
     * Creates an exception.
     *
     * @param key a key of experiment files, or a path such as {@code variants.zgc.jvmArgs}.
     * @param message one line with the reason and, if there is one, the remedy.
     */
    public ExperimentException(final String key, final String message) {
        super(message);
        this.key = key;
    }

    /** Returns the key at fault. */
    public String key() {
        return key;
    }

    /** Returns the result of an action, and attributes a {@link TransportException} that it throws to a key. */
    public static <T> T at(final String key, final Supplier<T> action) {
        try {
            return action.get();
        } catch (final TransportException e) {
            final ExperimentException attributed = new ExperimentException(key, String.valueOf(e.getMessage()));
            attributed.initCause(e);
            throw attributed;
        }
    }

    /** Runs a check, and attributes a {@link TransportException} that it throws to a key. */
    public static void check(final String key, final Runnable check) {
        at(key, () -> {
            check.run();
            return key;
        });
    }
}
