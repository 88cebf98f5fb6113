package io.fizeau.results.run;

/**
 * A finding that a fork reports about itself. Immutable.
 *
 * @param kind the name in JSON, CSV and the store, in upper case with underscores.
 * @param label a few words for a table cell.
 * @param text one line that states what happened, and the remedy if there is one.
 */
public record ForkFinding(String kind, ForkImpact impact, String label, String text) {

    /** The kind of {@link #deliveryFault}. */
    public static final String DELIVERY_FAULT = "DELIVERY_FAULT";

    /** The kind of the finding that a fork failed because its backlog took too long to drain. */
    public static final String SATURATED = "SATURATED";

    /** The kind for a fork whose polling threads waited differently than on a host with enough CPUs. */
    public static final String WAIT_CHANGED = "WAIT_CHANGED";

    /** The kind for a fork in which a server that is not Fizeau's failed requests. */
    public static final String FAILED_REQUESTS = "FAILED_REQUESTS";

    /** Returns the finding that a transport corrupted a message, or violated its guarantees of delivery. */
    public static ForkFinding deliveryFault(final String text) {
        return new ForkFinding(DELIVERY_FAULT, ForkImpact.VIOLATION, "delivery fault", text);
    }

    /** Returns whether the impact is {@link ForkImpact#VIOLATION}. */
    public boolean violates() {
        return impact == ForkImpact.VIOLATION;
    }

    /** Returns whether this is of the kind {@link #FAILED_REQUESTS}. */
    public boolean reportsFailedRequests() {
        return kind.equals(FAILED_REQUESTS);
    }
}
