package io.fizeau.transports.aeron;

import io.aeron.driver.ThreadingMode;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Idle;
import org.agrona.BitUtil;

/**
 * What an embedded media driver, and every channel of a node, is configured with.
 *
 * @param threading on whose threads the driver runs.
 * @param idle how these wait.
 * @param mtuBytes the longest datagram or fragment, headers included; a multiple of 32.
 * @param termBytes the length of one of a log's three terms; a power of two.
 * @param windowBytes how much a receiver lets a sender send ahead.
 * @param socketBufferBytes what is asked of the kernel for each socket's receive and send buffer.
 * @param livenessNs until when a peer's death must be noticed, in nanoseconds.
 * @param congestionControl the value of {@code cc} for UDP subscriptions.
 * @param channelParameters further URI parameters of every channel, joined by {@code |}; may be empty.
 */
record DriverConfig(
        ThreadingMode threading,
        Idle idle,
        int mtuBytes,
        int termBytes,
        int windowBytes,
        int socketBufferBytes,
        long livenessNs,
        String congestionControl,
        String channelParameters) {
    /** Length of Aeron's header before each fragment, in bytes. */
    static final int FRAME_HEADER_BYTES = 32;

    private static final int LARGEST_MESSAGE_BYTES = 16 * 1024 * 1024;
    static final int TERM_TO_MESSAGE = 8;

    /** Checks what one option's limits cannot say. */
    DriverConfig {
        require(mtuBytes % FRAME_HEADER_BYTES == 0, "mtu=" + mtuBytes, "a multiple of " + FRAME_HEADER_BYTES);
        require(BitUtil.isPowerOfTwo(termBytes), "term=" + termBytes, "a power of two");
        require(mtuBytes <= termBytes / TERM_TO_MESSAGE, "mtu=" + mtuBytes, "at most an eighth of term=" + termBytes);
        final String window = "window=" + windowBytes;
        require(windowBytes >= mtuBytes, window, "at least mtu=" + mtuBytes);
        require(
                windowBytes <= socketBufferBytes,
                window,
                "at most socketBuffer=" + socketBufferBytes
                        + ", so that what is under way fits into the receiving socket");
    }

    private static void require(final boolean isAllowed, final String option, final String what) {
        if (!isAllowed) {
            throw TransportException.badRequest("option " + option + " is not allowed: it must be " + what);
        }
    }

    /**
     * Whether the driver has no threads and must be invoked.
     *
     * @return true for {@link ThreadingMode#INVOKER}.
     */
    boolean isInvoked() {
        return threading == ThreadingMode.INVOKER;
    }

    /**
     * The longest message: an eighth of a term, up to 16 MiB. It is Aeron's limit.
     *
     * @return bytes.
     */
    int maxMessageBytes() {
        return Math.min(termBytes / TERM_TO_MESSAGE, LARGEST_MESSAGE_BYTES);
    }

    /**
     * How long an end may be silent before it counts as dead. Below {@link #livenessNs} by what the timers add.
     *
     * @return nanoseconds.
     */
    long silenceNs() {
        return livenessNs * 7 / 10;
    }

    /**
     * How often timers are looked at.
     *
     * @return nanoseconds.
     */
    long timerIntervalNs() {
        return livenessNs / 50;
    }
}
