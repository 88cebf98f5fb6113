package io.fizeau.transports.consensus;

import io.fizeau.core.error.TransportException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The type and target of a node fault. */
public enum NodeFaultKind {
    /** The leader is paused, like a stopped process. */
    LEADER_STOPS,
    /** The leader keeps running but is partitioned from all other nodes. */
    LEADER_PARTITIONED,
    /** The leader is paused for 9 of every 10 ms. */
    LEADER_SLOW,
    /** A follower is paused. */
    FOLLOWER_STOPS,
    /** A follower is paused for 9 of every 10 ms. */
    FOLLOWER_SLOW;

    /**
     * Parses a name such as {@code leader-stops}.
     *
     * @throws TransportException if the name is unknown.
     */
    public static NodeFaultKind parse(final String text) {
        final List<String> names =
                Arrays.stream(values()).map(NodeFaultKind::toString).toList();
        final int index = names.indexOf(text);
        if (index < 0) {
            throw TransportException.badRequest(
                    "fault=" + text + " is unknown: valid values are " + String.join(", ", names));
        }
        return List.of(values()).get(index);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean targetsLeader() {
        return this == LEADER_STOPS || this == LEADER_PARTITIONED || this == LEADER_SLOW;
    }

    boolean isSlow() {
        return this == LEADER_SLOW || this == FOLLOWER_SLOW;
    }
}
