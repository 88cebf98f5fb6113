package io.fizeau.transports.aeron;

/**
 * The allocation limit per echo with an embedded media driver.
 *
 * <p>The driver's sender and receiver allocate a 32-byte iterator in every duty cycle ({@code ControlTransportPoller},
 * {@code DataTransportPoller}). Escape analysis usually removes it, but was seen to fail on JDK 25 in a JVM that had
 * run many other tests. This allocation is per cycle, so it has no bound per message; 80 to 180 bytes were observed.
 * The tests with an external driver verify, with the TCK's default limit, that Fizeau's code does not allocate.
 */
final class EmbeddedDriverAllocation {
    static final int MAX_PER_MESSAGE_BYTES = 1_024;

    private EmbeddedDriverAllocation() {}
}
