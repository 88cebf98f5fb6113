package io.fizeau.bench.protocol;

import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.util.Optional;

/**
 * The deviations from in-order, exactly-once delivery that a receiver has seen. Every load generator lets
 * {@link #violation} decide whether its transport may cause them. Immutable.
 *
 * @param lost the messages that can no longer arrive.
 * @param duplicated the additional copies of messages.
 * @param reordered the messages that arrived after a later one.
 */
public record DeliveryCounts(long lost, long duplicated, long reordered) {

    /** The counts of a faultless delivery. */
    public static final DeliveryCounts NONE = new DeliveryCounts(0, 0, 0);

    /**
     * Returns the counts of a receiver that may take a late duplicate for a reordered message.
     *
     * @param missing the messages sent, minus the arrivals that were not recognized as duplicates. A negative value
     *     reveals further duplicates.
     */
    public static DeliveryCounts ofBalance(final long missing, final long duplicated, final long reordered) {
        return new DeliveryCounts(Math.max(0, missing), duplicated + Math.max(0, -missing), reordered);
    }

    /** Returns the sum with the counts of another receiver. */
    public DeliveryCounts plus(final DeliveryCounts other) {
        return new DeliveryCounts(lost + other.lost, duplicated + other.duplicated, reordered + other.reordered);
    }

    /** Returns these counts for a receiver that is not owed every message. */
    public DeliveryCounts withoutLoss() {
        return new DeliveryCounts(0, duplicated, reordered);
    }

    /** Returns whether the lost messages may yet arrive, because the frame that ended their phase can overtake them. */
    public boolean isPending(final Guarantees guarantees) {
        return lost > 0 && guarantees.has(Guarantee.RELIABLE) && !guarantees.has(Guarantee.ORDERED);
    }

    /** Returns how these counts violate the guarantees; empty if they do not. */
    public Optional<String> violation(final Guarantees guarantees) {
        if (duplicated > 0 && guarantees.has(Guarantee.RELIABLE)) {
            return Optional.of(
                    "the transport guarantees delivery exactly once, but duplicated " + messages(duplicated));
        }
        if (reordered > 0 && guarantees.has(Guarantee.ORDERED)) {
            return Optional.of("the transport guarantees order, but reordered " + messages(reordered));
        }
        if (lost > 0 && guarantees.has(Guarantee.RELIABLE)) {
            return Optional.of(
                    guarantees.has(Guarantee.CLIENT_ONLY)
                            ? "the server did not respond to " + messages(lost)
                            : "the transport guarantees delivery, but lost " + messages(lost));
        }
        return Optional.empty();
    }

    private static String messages(final long count) {
        return count + (count == 1 ? " message" : " messages");
    }
}
