package io.fizeau.transports.link;

import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PacketDisposition;

/**
 * A packet that entered a link. Immutable.
 *
 * @param timeNs when it entered, by {@link System#nanoTime()}, which all processes on a Linux host share.
 * @param lengthBytes its length, with the headers that the link sees.
 */
public record LinkPacket(long timeNs, LinkDirection direction, int lengthBytes, PacketDisposition disposition) {
    /** The shortest IP packet that carries a message of a reliable transport. Acknowledgements and heartbeats are shorter. */
    public static final int MIN_DATA_BYTES = 80;

    static LinkPacket parse(final String text) {
        final String[] fields = text.split(" ", -1);
        return new LinkPacket(
                Long.parseLong(fields[0]),
                LinkDirection.valueOf(fields[1]),
                Integer.parseInt(fields[2]),
                PacketDisposition.valueOf(fields[3]));
    }

    String text() {
        return timeNs + " " + direction + ' ' + lengthBytes + ' ' + disposition;
    }
}
