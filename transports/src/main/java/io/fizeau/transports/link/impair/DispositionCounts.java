package io.fizeau.transports.link.impair;

/** Packet counts by disposition. */
@SuppressWarnings("EnumOrdinal") // indices into a private array
final class DispositionCounts {
    private final long[] counts = new long[PacketDisposition.values().length];

    void add(final PacketDisposition disposition) {
        counts[disposition.ordinal()]++;
    }

    long get(final PacketDisposition disposition) {
        return counts[disposition.ordinal()];
    }
}
