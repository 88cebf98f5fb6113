package io.fizeau.transports.link.namespace;

/** The kernel's token bucket filter, tc-tbf(8). Stateless. */
final class TbfQdisc {
    /**
     * The minimum bucket size of four Ethernet frames. A smaller bucket would lose tokens to timer granularity, and a
     * larger one would let the initial burst exceed the rate.
     */
    private static final long MIN_BURST_BYTES = 4 * 1514;

    /** The bucket holds the traffic of one millisecond at the full rate. */
    private static final long BURSTS_PER_SECOND = 1000;

    private TbfQdisc() {}

    /**
     * Returns the tc(8) arguments.
     *
     * @param bitsPerSecond the rate, including Ethernet headers.
     * @param queueBytes the queue limit.
     */
    static String qdiscArguments(final long bitsPerSecond, final long queueBytes) {
        final long burst = Math.max(MIN_BURST_BYTES, bitsPerSecond / 8 / BURSTS_PER_SECOND);
        return "tbf rate " + bitsPerSecond + "bit burst " + burst + "b limit " + Math.max(queueBytes, burst) + "b";
    }
}
