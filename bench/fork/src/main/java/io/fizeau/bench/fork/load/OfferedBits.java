package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.LoadSettings;
import java.util.function.LongToIntFunction;
import java.util.stream.LongStream;

/** What some messages put on the wire in each direction, in packets of their own, with the headers of Ethernet, IP and UDP. Immutable. */
public record OfferedBits(double requests, double responses) {
    private static final int HEADER_BYTES = 42;
    private static final int PAYLOAD_BYTES = 1472;

    /** Returns the bits of the first messages of a phase. */
    static OfferedBits of(final LoadSettings settings, final long count) {
        return settings.workload()
                .sizes()
                .map(sizes -> new OfferedBits(sum(count, sizes::requestBytes), sum(count, sizes::responseBytes)))
                .orElseGet(() ->
                        new OfferedBits(count * bits(settings.messageBytes()), count * bits(settings.messageBytes())));
    }

    /** Returns a lower bound for a transport that puts several of so many messages into one packet. */
    public OfferedBits coalesced(final long count) {
        final double headerBits = (double) count * HEADER_BYTES * Byte.SIZE;
        return new OfferedBits(requests - headerBits, responses - headerBits);
    }

    private static double sum(final long count, final LongToIntFunction bytes) {
        return LongStream.range(0, count)
                .mapToInt(bytes)
                .mapToDouble(OfferedBits::bits)
                .sum();
    }

    private static double bits(final int messageBytes) {
        return Byte.SIZE * (messageBytes + HEADER_BYTES * Math.ceil((double) messageBytes / PAYLOAD_BYTES));
    }
}
