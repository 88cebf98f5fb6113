package io.fizeau.core.error;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A failure outside the hot path, such as an invalid setting, a port in use or an unresponsive media driver.
 *
 * <p>The message is a single line for the user that states the setting, the value, the limit and the remedy.
 * {@link #recoveryAction()} classifies the failure for programs. Expected outcomes of sending and polling are return values,
 * never exceptions.
 */
public final class TransportException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final RecoveryAction recoveryAction;

    /**
     * Creates an exception without a cause.
     *
     * @param recoveryAction the recovery action.
     * @param message one line that states the setting, the value and the limit.
     */
    public TransportException(final RecoveryAction recoveryAction, final String message) {
        super(message);
        this.recoveryAction = Objects.requireNonNull(recoveryAction, "recoveryAction");
    }

    /**
     * Creates an exception with a cause.
     *
     * @param recoveryAction the recovery action.
     * @param message one line that states the setting, the value and the limit, and is clear without the cause.
     * @param cause the underlying failure, or null.
     */
    public TransportException(
            final RecoveryAction recoveryAction, final String message, final @Nullable Throwable cause) {
        super(message, cause);
        this.recoveryAction = Objects.requireNonNull(recoveryAction, "recoveryAction");
    }

    /**
     * Returns an exception for an invalid request, with {@link RecoveryAction#ABORT}.
     *
     * @param message one line that states the setting, the value and the limit.
     */
    public static TransportException badRequest(final String message) {
        return new TransportException(RecoveryAction.ABORT, message);
    }

    /**
     * Returns an exception for an invalid request, with {@link RecoveryAction#ABORT} and a cause.
     *
     * @param message one line that states the setting, the value and the limit.
     * @param cause the underlying failure, or null.
     */
    public static TransportException badRequest(final String message, final @Nullable Throwable cause) {
        return new TransportException(RecoveryAction.ABORT, message, cause);
    }

    /** Restores the current thread's interrupt status and returns an exception with {@link RecoveryAction#ABORT}. */
    public static TransportException interrupted(final InterruptedException cause) {
        Thread.currentThread().interrupt();
        return badRequest("interrupted", cause);
    }

    /**
     * Returns the user-facing text of a failure: the message of a {@code TransportException}, or the class name and
     * message of any other throwable.
     */
    public static String messageOf(final Throwable failure) {
        if (failure instanceof ExceptionInInitializerError && failure.getCause() != null) {
            return messageOf(failure.getCause());
        }
        return String.valueOf(failure instanceof TransportException ? failure.getMessage() : failure);
    }

    /**
     * Checks that a value is within an inclusive range.
     *
     * @param name the name of the setting, for the error message.
     * @throws TransportException with {@link RecoveryAction#ABORT} if the value is out of range.
     */
    public static void requireInRange(final String name, final long value, final long min, final long max) {
        if (value < min || value > max) {
            throw badRequest(name + "=" + value + " must be from " + min + " to " + max);
        }
    }

    /** Returns the recovery action. */
    public RecoveryAction recoveryAction() {
        return recoveryAction;
    }
}
