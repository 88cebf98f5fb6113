package io.fizeau.core.transport;

import io.fizeau.core.error.TransportException;

/**
 * The result of checking whether a transport or layer can run on this host and JVM. Immutable.
 *
 * @param isAvailable true if the transport or layer can run.
 * @param reason one line that states the cause and the remedy if the transport or layer cannot run, otherwise empty.
 */
public record Availability(boolean isAvailable, String reason) {
    private static final Availability AVAILABLE = new Availability(true, "");

    /** Validates that the reason is non-empty if and only if the result is unavailable. */
    public Availability {
        if (isAvailable != reason.isEmpty()) {
            throw TransportException.badRequest("reason must be empty if available, and non-empty if unavailable");
        }
    }

    /** Returns the result for a transport or layer that can run. */
    public static Availability available() {
        return AVAILABLE;
    }

    /**
     * Returns the result for a transport or layer that cannot run.
     *
     * @param reason one line that states the cause and the remedy; not empty.
     */
    public static Availability unavailable(final String reason) {
        return new Availability(false, reason);
    }
}
