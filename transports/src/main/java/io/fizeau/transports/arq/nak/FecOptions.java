package io.fizeau.transports.arq.nak;

import io.fizeau.core.error.TransportException;
import java.util.concurrent.TimeUnit;

/**
 * Options of {@link ForwardErrorCorrection}. Client and server may use different values.
 *
 * @param segments the number of segments per block (k), 1 to 32.
 * @param repairs the number of repair datagrams per block (m), 1 to 8.
 * @param blockDelayNs the time from the first segment of a partial block until the block closes. 0 closes the block as
 *     soon as the sender is polled and has nothing to send.
 * @param nakOptions the NAK options. {@link NakOptions#nakDelayNs()} should exceed the duration of a block, because the
 *     receiver waits that long for a repair datagram before it NAKs a gap, unless a datagram of a later block arrives
 *     first.
 */
public record FecOptions(int segments, int repairs, long blockDelayNs, NakOptions nakOptions) {
    /** The maximum number of segments per block. */
    public static final int MAX_SEGMENTS = 32;

    /** The maximum number of repair datagrams per block. */
    public static final int MAX_REPAIRS = 8;

    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Validates the options.
     *
     * @throws TransportException if a value is out of range.
     */
    public FecOptions {
        TransportException.requireInRange("segments", segments, 1, MAX_SEGMENTS);
        TransportException.requireInRange("repairs", repairs, 1, MAX_REPAIRS);
        TransportException.requireInRange("blockDelayNs", blockDelayNs, 0, MAX_DELAY_NS);
    }

    /** Returns the default options. */
    public static FecOptions defaults() {
        final NakOptions nakOptions = NakOptions.defaults().withNakDelayNs(TimeUnit.MILLISECONDS.toNanos(10));
        return new FecOptions(8, 1, TimeUnit.MILLISECONDS.toNanos(1), nakOptions);
    }
}
