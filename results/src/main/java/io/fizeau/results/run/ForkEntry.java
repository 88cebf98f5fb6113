package io.fizeau.results.run;

import java.util.Map;

/**
 * The manifest entry of one fork.
 *
 * @param index the position in execution order, from 0.
 * @param round the round, from 0; the forks of a round ran close together in time.
 * @param file the JMH JSON file, relative to the run folder.
 * @param key the row that the fork measured.
 * @param ok false if the fork failed.
 * @param reason the failure reason, otherwise empty.
 * @param notes additional metadata, such as the CPU affinity.
 */
public record ForkEntry(
        int index, int round, String file, RowKey key, boolean ok, String reason, Map<String, String> notes) {
    /** The note of a fork in which the transport corrupted a message, or violated its guarantees of delivery. */
    public static final String DELIVERY_FAULT_NOTE = "deliveryFault";

    /** The name of the fork note that describes a violation of linearizability. */
    public static final String VIOLATION_NOTE = "linearizabilityViolation";
}
