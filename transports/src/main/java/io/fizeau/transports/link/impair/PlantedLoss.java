package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;

/**
 * One loss that a path applies on request. It selects packets by time and length, so it also works for encrypted
 * protocols. Immutable.
 *
 * @param startNs the time from which the path waits for a data packet, on the path's clock.
 * @param dataBytes the length from which a packet counts as data. It applies to the first packet and to the skipped ones.
 * @param followingBytes the length from which the later packets count; shorter ones pass.
 * @param skippedPackets the number of counted packets that pass first, 0 or more.
 * @param packets the number of counted packets that are then dropped, or that overtake a reordered packet; at least 1.
 * @param isReordered whether one packet is held back, and none is dropped.
 */
public record PlantedLoss(
        long startNs, int dataBytes, int followingBytes, int skippedPackets, int packets, boolean isReordered) {
    /** Validates the counts. */
    public PlantedLoss {
        TransportException.requireInRange("skippedPackets", skippedPackets, 0, Short.MAX_VALUE);
        TransportException.requireInRange("packets", packets, 1, Short.MAX_VALUE);
    }

    /** Parses the result of {@link #text()}. */
    public static PlantedLoss parse(final String text) {
        final String[] fields = text.split(" ", -1);
        return new PlantedLoss(
                Long.parseLong(fields[0]),
                Integer.parseInt(fields[1]),
                Integer.parseInt(fields[2]),
                Integer.parseInt(fields[3]),
                Integer.parseInt(fields[4]),
                Boolean.parseBoolean(fields[5]));
    }

    /** Returns the components, separated by spaces. */
    public String text() {
        return startNs + " " + dataBytes + ' ' + followingBytes + ' ' + skippedPackets + ' ' + packets + ' '
                + isReordered;
    }
}
