package io.fizeau.bench.coordinator.experiment;

import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.ResultsException;
import java.util.function.Supplier;

/**
 * Signals an invalid experiment. The exception carries the offending key, so that the command can report the line of
 * the experiment file.
 */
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

    /** Returns the offending key. */
    public String key() {
        return key;
    }

    /**
     * Runs an action and returns its result. A {@link TransportException} or {@link ResultsException} is rethrown as an
     * exception for the given key.
     */
    public static <T> T attributeTo(final String key, final Supplier<T> action) {
        try {
            return action.get();
        } catch (final TransportException | ResultsException e) {
            final ExperimentException attributed = new ExperimentException(key, String.valueOf(e.getMessage()));
            attributed.initCause(e);
            throw attributed;
        }
    }

    /** Runs a check. A {@link TransportException} is rethrown as an exception for the given key. */
    public static void check(final String key, final Runnable check) {
        attributeTo(key, () -> {
            check.run();
            return key;
        });
    }
}
