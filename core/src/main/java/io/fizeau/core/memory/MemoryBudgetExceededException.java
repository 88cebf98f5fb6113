package io.fizeau.core.memory;

/** Thrown if a reservation would exceed a {@link MemoryBudget}. */
public final class MemoryBudgetExceededException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /**
     * Creates an exception without a stack trace, because a peer controls how often it is thrown.
     *
     * @param message states the requested size and the limit.
     */
    MemoryBudgetExceededException(final String message) {
        super(message, null, false, false);
    }
}
